/** A thread of its own for experiments, so that the page stays quick. */
import '../../scenario/load-all-modules.ts';
import type { BatchRequest } from '../../analysis/experiments/experiment.ts';
import { runExperimentBatch } from '../../analysis/experiments/experiments.ts';

interface WorkerScope {
  addEventListener(type: 'message', listener: (event: MessageEvent<BatchRequest>) => void): void;
  postMessage(batch: unknown): void;
}

const scope = self as unknown as WorkerScope;
scope.addEventListener('message', ({ data }) => scope.postMessage(runExperimentBatch(data)));
