/** Shows both clusters. They are painted outside React, which renders only when the caption changes. */

import { type KeyboardEvent, useLayoutEffect, useMemo, useReducer, useRef, useState } from 'react';
import { hasCopy } from '../../../../../analysis/compare/clusters/replica-pair.ts';
import { cardLagsOf } from '../../../../../analysis/compare/clusters/replica-race/cards.ts';
import type { ComparedTransaction } from '../../../../../analysis/compare/comparison-moment.ts';
import { accountFeedOf } from '../../../../../app/account/account-feed.ts';
import type { MirroredMysqlRun } from '../../../../../app/compare/mysql-run.ts';
import { cardLagStoreOf } from '../../../../../app/compare-view/card-lags.ts';
import {
  failoverPhase,
  startCrashBurst,
} from '../../../../../app/compare-view/failover-controls.ts';
import { mainAction, otherActions } from '../../../../../app/compare-view/race-controls.ts';
import { type BothClusters, TwoClustersReader } from '../../../../../app/compare-view/reader.ts';
import { replicaPhase } from '../../../../../app/compare-view/replica-controls.ts';
import type { ViewAction } from '../../../../../app/store/ui-state.ts';
import { deepEqual } from '../../../../../base/json-values.ts';
import { NARROW_VIEWS } from '../../../../../graphics/scene/compare/clusters/layout.ts';
import type { TwoClustersTarget } from '../../../../../graphics/scene/compare/clusters/targets.ts';
import { TwoClustersPainter } from '../../../../../graphics/scene/compare/clusters/two-clusters.ts';
import {
  describedScene,
  type Picture,
  type Viewport,
} from '../../../../../graphics/scene/drawing/picture.ts';
import { useAppState, usePage } from '../../../../kit/hooks/page.ts';
import { useSandboxState } from '../../../../kit/hooks/sandbox.ts';
import { useViewExport } from '../../../../kit/hooks/use-view-export.ts';
import { hasBrowserModifier } from '../../../../kit/modifiers.ts';
import { stopAll } from '../../../../kit/stop-all.ts';
import { usePictureHost } from '../../../../screen/use-picture-host.ts';
import { usePictureCaveats } from '../../frame/picture-caveats.ts';
import { PublishCaption } from '../../frame/publish-caption.ts';
import styles from '../../frame/view-canvas.module.css';
import { BurstControls, LogSizeControl } from './burst-controls.tsx';
import { useRacing } from './use-racing.ts';

interface TwoClustersViewProps {
  readonly label: string;
  readonly hint: string;
  readonly mirrored: MirroredMysqlRun;
  readonly latest: ComparedTransaction | null;
  /** A fault or a remedy to offer. */
  readonly action: ViewAction | null;
  onKey(event: KeyboardEvent): boolean;
}

/** The picture has its own key, and the view's legend is about the arcs. */
const withoutLegend = (picture: Picture<TwoClustersTarget>) => ({
  ...describedScene(picture),
  legendNames: [],
});

const viewOf = ({ model, side }: BothClusters) => model.focus ?? side;

const wordsOf = (both: BothClusters | null): string =>
  `${both?.caption.headline} ${both?.caption.detail} ${both?.model.caveat} ${both?.canRaceToReplicas} ${!both?.crashStart}`;

function usePainter(viewport: Viewport | undefined) {
  const isPresenting = useAppState((state) => state.presenting);
  return useMemo(
    () => viewport && new TwoClustersPainter({ ...viewport, isPresenting }),
    [viewport, isPresenting],
  );
}

function usePacing(both: BothClusters): void {
  const page = usePage();
  const { presenter } = page.sandbox;
  useLayoutEffect(() => {
    presenter.viewPhase = () => failoverPhase(page.app, both) ?? replicaPhase(page.app);
    return () => {
      presenter.viewPhase = undefined;
    };
  }, [page, presenter, both]);
}

/** While a crash is being replaced, the run has no burst, and the control must keep the focus. */
function useLogSize(both: BothClusters) {
  const page = usePage();
  const [pending, setPending] = useState<{ readonly logMb: number } | null>(null);
  const logMb = (pending ?? both.failover.burst)?.logMb;
  const onChoose = async (chosen: number): Promise<void> => {
    const choice = { logMb: chosen };
    setPending(choice);
    await startCrashBurst(page.app, both, chosen);
    setPending((latest) => (latest === choice ? null : latest));
  };
  return logMb === undefined ? null : { value: logMb, onChoose };
}

function whyNoBurst({ canRaceToReplicas, replicas }: BothClusters): string | null {
  if (canRaceToReplicas) return null;
  return replicas?.aurora === 'promoted'
    ? `A failover has taken ${replicas.id} as Aurora’s writer. Undo that, or start over, to race to the replicas.`
    : 'A race needs both replicas open, and both databases writing.';
}

function CaptionAndControls({ both, action }: { both: BothClusters; action: ViewAction | null }) {
  const page = usePage();
  const { caption, model, race, replicas } = both;
  usePacing(both);
  const logSize = useLogSize(both);
  const isReplay = useSandboxState(({ screen }) => !!screen?.steps);
  // No race can start in an outage, whose caption and entries need the space.
  const hasControls = replicas && hasCopy(replicas.mysql) && !model.mysql.isStopped;
  return (
    <>
      {logSize && !isReplay && <LogSizeControl {...logSize} />}
      {hasControls && !logSize && !isReplay && <BurstControls obstacle={whyNoBurst(both)} />}
      <PublishCaption
        text={caption.headline}
        action={race || model.caveat || model.focus || logSize ? null : action}
        lead={{
          id: caption.id,
          detail: caption.detail,
          isNews: caption.isNews,
          main: mainAction(page.app, both),
          actions: otherActions(page.app, both),
        }}
      />
    </>
  );
}

export function TwoClustersView(props: TwoClustersViewProps) {
  const { label, hint, mirrored, latest, action, onKey } = props;
  const page = usePage();
  const { player, store, api } = page;
  const frame = useRef<HTMLDivElement>(null);
  const [reader] = useState(() => new TwoClustersReader(page.app, mirrored));
  const [, refresh] = useReducer((times: number) => times + 1, 0);
  // A narrow picture's chosen side is stored as a scroll position, so that links keep it.
  const side = useAppState((state) => NARROW_VIEWS[state.viewZoom.x ?? -1]);
  useAppState((state) => state.leftStatement);
  const shown = usePictureHost<TwoClustersTarget>(frame, (target) => {
    if (target.action?.act) page.act(target.action.act);
    else if (target.shows) store.getState().setViewZoom({ x: NARROW_VIEWS.indexOf(target.shows) });
  });
  const painter = usePainter(shown?.viewport);
  const displayIn = ({ theme }: Pick<Viewport, 'theme'>) => ({
    theme,
    shownUs: player.shownUs(),
    rateUs: player.rateUs(),
    isPlaying: player.isPlaying() || player.state() === 'stepping',
    reducedMotion: page.reducedMotion(),
  });
  const both = reader.read(latest);
  useRacing(both, () => reader.read(latest));
  usePictureCaveats(both?.model.caveat?.join(' ') ?? '');

  useLayoutEffect(() => {
    if (!shown || !painter) return;
    const paint = (): void => {
      const now = reader.read(latest);
      if (now)
        shown.host.show((viewport) =>
          painter.frame(now.model, side ?? viewOf(now), displayIn(viewport)),
        );
      const [lags, cards] = [now ? cardLagsOf(now.model) : {}, cardLagStoreOf(player)];
      if (!deepEqual(lags, cards.getState())) cards.setState(lags, true);
      if (wordsOf(now) !== wordsOf(both)) refresh();
    };
    paint();
    api.setDisplayList(() => shown.host.displayList());
    let isMounted = true;
    // Playback paints every frame anyway. MySQL must follow an act first, or its half would be stale.
    const paintIfPaused = () =>
      isMounted && player.state() === 'paused' && mirrored.isCaughtUp && paint();
    return stopAll([
      () => (isMounted = false),
      mirrored.subscribe(paint),
      accountFeedOf(page.playing).state.subscribe(() => queueMicrotask(paintIfPaused)),
    ]);
  });

  useViewExport(
    (theme) => {
      const now = reader.read(latest);
      if (!shown || !now) return null;
      const printer = new TwoClustersPainter({ ...shown.viewport, theme, isExport: true });
      return withoutLegend(printer.frame(now.model, side ?? viewOf(now), displayIn({ theme })));
    },
    () => mirrored.isCaughtUp,
  );

  return (
    <div className={styles['picture']}>
      <div
        ref={frame}
        className={styles['frame']}
        role="group"
        aria-label={label}
        aria-describedby="view-readout"
        data-keys="stage"
        tabIndex={0}
        onKeyDown={(event) => {
          if (event.target === event.currentTarget && !hasBrowserModifier(event) && onKey(event))
            event.preventDefault();
        }}
      />
      <p className={styles['readout']} id="view-readout" data-hint data-low>
        {hint}
      </p>
      {both && <CaptionAndControls {...{ both, action }} />}
    </div>
  );
}
