/**
 * The entry point of the Web Workers that run experiment batches and replays. They share one script,
 * because each worker script contains its own copy of the simulator.
 */
import type { BatchRequest } from '../../analysis/lab/experiment.ts';
import { runExperimentBatch } from '../../analysis/lab/experiments.ts';
import { ReplayJobs, type ReplayRequest } from '../background/replay-jobs.ts';

interface WorkerScope {
  addEventListener(
    type: 'message',
    listener: (event: MessageEvent<BatchRequest | ReplayRequest>) => void,
  ): void;
  postMessage(reply: unknown): void;
}

const replays = new ReplayJobs(() => performance.now());
const scope = self as unknown as WorkerScope;
scope.addEventListener('message', ({ data }) =>
  scope.postMessage('job' in data ? replays.handle(data) : runExperimentBatch(data)),
);
