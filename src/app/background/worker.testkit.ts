import { ReplayJobs } from './replay-jobs.ts';
import type { ReplayWorker } from './replay-thread.ts';

/** Runs the real jobs on copies of the messages, in short slices. It fails after `maxReplies`. */
export function createWorker(
  maxReplies = Infinity,
  runJob = (job: () => void) => job(),
): ReplayWorker {
  let [nowMs, replyCount] = [0, 0];
  const jobs = new ReplayJobs(() => 3 * nowMs++);
  const worker: ReplayWorker = {
    onmessage: null,
    onerror: null,
    terminate: () => {},
    postMessage: (request) =>
      setImmediate(() => {
        if (++replyCount > maxReplies) worker.onerror?.(new Event('error'));
        else
          runJob(() =>
            worker.onmessage?.({ data: structuredClone(jobs.handle(structuredClone(request))) }),
          );
      }),
  };
  return worker;
}
