/**
 * A view's history is built from up to tens of thousands of events. To keep the page responsive
 * when a view opens, the history is read in time slices, and is cached until it opens again.
 */
import { type PropsWithChildren, useEffect, useState } from 'react';
import { nextTask } from '../../../../app/clock/next-task.ts';
import { TIME_SLICE_MS } from '../../../../app/clock/sliced-task.ts';
import type { ReadonlyPlayer } from '../../../../app/run/run-player.ts';
import type { EventConsumer, IncrementalRunReader } from '../../../../app/selectors/run-reader.ts';
import { memoize } from '../../../../base/memoize.ts';
import { usePage } from '../../../kit/hooks/page.ts';
import { ViewPlaceholder } from './view-placeholder.tsx';

/** Describes a history that a view's picture and its table share. */
export interface ViewHistory<R extends EventConsumer = EventConsumer> {
  createReader(): IncrementalRunReader<R>;
  readonly read: 'readToPlayhead' | 'readToEdge';
  /** True if the history starts over after a long seek, instead of reading all that lies between. */
  readonly skipsAhead?: true;
}

const readersOf = memoize((_player: ReadonlyPlayer) =>
  memoize((history: ViewHistory) => history.createReader()),
);

function useReader<R extends EventConsumer>(history: ViewHistory<R>): IncrementalRunReader<R> {
  const { player } = usePage();
  const [reader] = useState(() => {
    const cached = readersOf(player)(history) as IncrementalRunReader<R>;
    cached.resetIfFarBehind(player);
    return cached;
  });
  return reader;
}

/** Returns a function that gives the history, updated incrementally as the run advances. */
export function useViewHistory<R extends EventConsumer>(history: ViewHistory<R>): () => R {
  const { player } = usePage();
  const reader = useReader(history);
  return () => {
    if (history.skipsAhead) reader.resetIfFarBehind(player);
    return reader[history.read](player);
  };
}

/** Reads a history in time slices, and then renders its children. */
export function HistoryLoader({ history, children }: PropsWithChildren<{ history: ViewHistory }>) {
  const { player, frames } = usePage();
  const reader = useReader(history);
  const readSlice = (): { readonly isRead: boolean } => {
    const deadlineMs = frames.now() + TIME_SLICE_MS;
    reader[history.read](player, () => frames.now() >= deadlineMs);
    return { isRead: reader.isCaughtUp };
  };
  const [{ isRead }, setProgress] = useState(readSlice);
  // Each slice returns a new object, which causes a render and so schedules the next slice. Reading
  // in a state updater lets an error reach the view's error boundary.
  useEffect(() => {
    if (isRead) return;
    let isCanceled = false;
    void nextTask().then(() => isCanceled || setProgress(readSlice));
    return () => {
      isCanceled = true;
    };
  });
  return isRead ? children : <ViewPlaceholder />;
}
