/** Both replicas' lag, below the two clusters and on the strip's axis. */
import { useLayoutEffect, useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import {
  buildComparedLag,
  describeComparedLag,
  readComparedLag,
} from '../../../../analysis/metrics/compared-lag.ts';
import { mysqlAccountStoreOf } from '../../../../app/account/mysql-account-store.ts';
import { cardLagStoreOf } from '../../../../app/compare-view/card-lags.ts';
import { memoize } from '../../../../base/memoize.ts';
import type { Viewport } from '../../../../graphics/scene/drawing/picture.ts';
import { renderComparedLag } from '../../../../graphics/scene/metrics/compared-lag-picture.ts';
import { pairedReplicaOf } from '../../../../scenario/compare/fair-faults.ts';
import { millis } from '../../../../sim/engine/time.ts';
import { usePage, useRunSummary } from '../../../kit/hooks/page.ts';
import { usePictureHost } from '../../../screen/use-picture-host.ts';
import { readableTime } from '../../hooks/use-account.ts';
import { useThrottledSummary } from '../../hooks/use-throttled-summary.ts';
import { Playhead } from '../metrics/tracks/playhead.tsx';
import { useAxisDrawing, useAxisPlace } from '../metrics/tracks/use-axis.ts';
import styles from './compare.module.css';

/** The labels also follow the cards, whenever those change. */
const READOUT_REFRESH_MS = 500;
/** The accounts trail a moving playhead. Within this time, the labels stay at the ends of the lines. */
const MAX_DELAY_US = millis(200);

export function LagTrack() {
  const { player } = usePage();
  const pairedId = useRunSummary(() => pairedReplicaOf(player.run()));
  return pairedId ? <LagCanvas pairedId={pairedId} /> : null;
}

function LagCanvas({ pairedId }: { readonly pairedId: string }) {
  const { player } = usePage();
  const frame = useRef<HTMLDivElement>(null);
  const place = useAxisPlace(frame);
  const drawing = useAxisDrawing();
  const shown = usePictureHost(frame);
  useThrottledSummary(READOUT_REFRESH_MS);
  // During playback, MySQL's account changes far more often than the track needs to.
  const store = mysqlAccountStoreOf(player);
  useStore(store, (latest) => (player.isPlaying() ? !latest : latest));
  const mysql = store.getState();
  const track = useMemo(() => {
    if (!drawing?.account || !mysql) return null;
    const { account, axis: scale, untilUs } = drawing;
    const sources = { account, mysql, pairedId };
    const lag = buildComparedLag(sources, untilUs, (us) => Math.round(scale(us) * place.widthPx));
    const drawOn = memoize((viewport: Viewport) =>
      renderComparedLag(lag, { ...place, scale }, untilUs, viewport),
    );
    return { sources, drawOn };
  }, [drawing, mysql, pairedId, place]);
  useLayoutEffect(() => {
    if (!drawing || !track) return;
    const { sources, drawOn } = track;
    const cards = cardLagStoreOf(player);
    const paint = (): void => {
      const playheadUs = readableTime(drawing, Math.floor(player.shownUs()));
      const timeUs = Math.min(playheadUs, sources.mysql.untilUs, sources.account.untilUs);
      const isCurrent = playheadUs - timeUs <= MAX_DELAY_US || player.isPlaying();
      const readouts = isCurrent ? readComparedLag(sources, timeUs, cards.getState()) : [];
      const description = describeComparedLag(sources, readouts);
      shown?.host.show((viewport) => drawOn(viewport)({ timeUs, readouts, description }));
    };
    paint();
    return cards.subscribe(paint);
  });
  return (
    <div ref={frame} className={styles['lag']}>
      <Playhead {...place} />
    </div>
  );
}
