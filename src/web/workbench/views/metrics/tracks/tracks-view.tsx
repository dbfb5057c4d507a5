import { useMemo, useRef } from 'react';
import type { Account } from '../../../../../analysis/account/account.ts';
import { wholeWaitUs } from '../../../../../analysis/account/clients/experience.ts';
import { findCommit } from '../../../../../analysis/metrics/cursor.ts';
import { describeMoment, readMoment } from '../../../../../analysis/metrics/moment.ts';
import { buildTracks } from '../../../../../analysis/metrics/tracks.ts';
import type { AxisDrawing } from '../../../../../app/sandbox/strip/shared-axis.ts';
import { entryLabel } from '../../../../../app/sandbox/strip/strip-text.ts';
import { memoize } from '../../../../../base/memoize.ts';
import type { Viewport } from '../../../../../graphics/scene/drawing/picture.ts';
import type { AxisMark } from '../../../../../graphics/scene/metrics/crossings.ts';
import { minTracksHeightPx } from '../../../../../graphics/scene/metrics/layout.ts';
import { renderTracks } from '../../../../../graphics/scene/metrics/tracks-picture.ts';
import { useAppState, usePage } from '../../../../kit/hooks/page.ts';
import { readableTime } from '../../../hooks/use-account.ts';
import { useThrottledSummary } from '../../../hooks/use-throttled-summary.ts';
import { useViewPicture } from '../../frame/use-view-picture.ts';
import canvasStyles from '../../frame/view-canvas.module.css';
import { ViewPlaceholder } from '../../frame/view-placeholder.tsx';
import { Bill } from '../bill.tsx';
import { Playhead } from './playhead.tsx';
import styles from './tracks.module.css';
import { TracksPanel } from './tracks-panel.tsx';
import { type AxisPlace, useAxisDrawing, useAxisPlace } from './use-axis.ts';
import { useCursor } from './use-cursor.ts';
import { useSliderRole } from './use-slider-role.ts';

const KEYBOARD_HINT =
  'Arrow keys move between commits, and Page Up and Page Down between changes. Enter jumps to that time.';
/** Faster readouts would be unreadable. */
const READOUT_REFRESH_MS = 500;

/** The tracks stand above the strip, on its axis. */
export function TracksView() {
  const drawing = useAxisDrawing();
  const account = drawing?.account;
  return (
    <>
      {drawing && account ? (
        <TracksCanvas drawing={drawing} account={account} />
      ) : (
        <ViewPlaceholder />
      )}
      <TracksPanel account={account ?? null} />
    </>
  );
}

const marksOf = ({ marks, widthPx }: AxisDrawing): readonly AxisMark[] =>
  marks.map(({ kind, left, right, text, entries }) => ({
    left: left / widthPx,
    right: right / widthPx,
    text,
    label: entries.map(entryLabel).join(', '),
    isAbsent: kind === 'left-out' || kind === 'scheduled',
    timesUs: entries.map(({ at }) => at.timeUs),
  }));

function useSelectedCommit(account: Account) {
  const txn = useAppState(({ hover, selection }) => {
    const transaction = [hover, selection].find((entity) => entity?.kind === 'transaction');
    return transaction ? Number(transaction.id) : null;
  });
  return useMemo(() => {
    const commit = txn === null ? undefined : findCommit(account, txn);
    return commit ? { timeUs: commit.timeUs, waitUs: wholeWaitUs(commit) } : null;
  }, [account, txn]);
}

function layOutTracks(drawing: AxisDrawing, account: Account, place: AxisPlace) {
  const axis = { ...place, scale: drawing.axis, widened: drawing.widened };
  const pixelOf = (us: number): number => Math.round(drawing.axis(us) * place.widthPx);
  const tracks = buildTracks(account, drawing.untilUs, pixelOf);
  const input = { tracks, axis, marks: marksOf(drawing) };
  return { axis, tracks, drawOn: memoize((viewport: Viewport) => renderTracks(input, viewport)) };
}

function TracksCanvas({ drawing, account }: { drawing: AxisDrawing; account: Account }) {
  const { player } = usePage();
  const frame = useRef<HTMLDivElement>(null);
  const place = useAxisPlace(frame);
  const { axis, tracks, drawOn } = useMemo(
    () => layOutTracks(drawing, account, place),
    [drawing, account, place],
  );
  const { cursor, hasUsedKeys, handlers } = useCursor(frame, account, axis);
  useThrottledSummary(READOUT_REFRESH_MS);
  const playheadUs = readableTime(drawing, Math.floor(player.shownUs()));
  const moment = readMoment(account, cursor?.timeUs ?? playheadUs, cursor?.commit);
  const selected = useSelectedCommit(account);
  const label = 'Metrics: the whole run';
  const role = useSliderRole(frame, label, {
    timeUs: moment.timeUs,
    untilUs: account.untilUs,
    text: describeMoment(moment),
    hasCursor: cursor !== null,
  });
  useViewPicture(frame, {
    label,
    draw: (viewport) => drawOn(viewport)({ moment, hasLine: cursor !== null, selected }),
    print: (viewport) =>
      drawOn({ ...viewport, isExport: true })({ moment, hasLine: true, selected }),
    isReady: () => playheadUs <= account.untilUs,
  });
  return (
    <div className={styles['scroller']}>
      <div
        className={canvasStyles['picture']}
        style={{ minBlockSize: minTracksHeightPx(tracks.lanes.length) }}
      >
        <div
          ref={frame}
          className={`${canvasStyles['frame']} ${styles['frame']}`}
          {...role}
          aria-describedby="view-readout"
          data-keys="stage"
          tabIndex={0}
          {...handlers}
        />
        <p
          className={cursor || hasUsedKeys ? 'visually-hidden' : canvasStyles['readout']}
          id="view-readout"
          data-hint
        >
          {KEYBOARD_HINT}
        </p>
        <p className="visually-hidden">{tracks.description}</p>
        <Playhead {...place} />
      </div>
      <Bill />
    </div>
  );
}
