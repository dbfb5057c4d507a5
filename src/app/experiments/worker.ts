/**
 * The entry point of the Web Worker that runs experiment batches off the main thread, so that the
 * UI stays responsive.
 */
import type { BatchRequest } from '../../analysis/experiments/experiment.ts';
import { runExperimentBatch } from '../../analysis/experiments/experiments.ts';

interface WorkerScope {
  addEventListener(type: 'message', listener: (event: MessageEvent<BatchRequest>) => void): void;
  postMessage(batch: unknown): void;
}

const scope = self as unknown as WorkerScope;
scope.addEventListener('message', ({ data }) => scope.postMessage(runExperimentBatch(data)));
