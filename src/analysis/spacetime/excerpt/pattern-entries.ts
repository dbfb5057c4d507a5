import { isInstanceId } from '../../../sim/aurora/volume/topology.ts';
import { type Micros, millis } from '../../../sim/engine/time.ts';
import type { AccountEntry } from '../../account/account.ts';
import type { MessagePattern } from '../messages/message-patterns.ts';
import { hasExcerpt } from './scope.ts';

/** A failover's last note follows the recovery that its entry spans. */
const AFTERMATH_US = millis(50);

const SHOWS_PATTERN: Partial<Record<MessagePattern, (entry: AccountEntry) => boolean>> = {
  'Gap repair': ({ starts = [] }) =>
    starts.some(({ machine, endUs }) => !isInstanceId(machine) && endUs !== null),
  Recovery: ({ key }) => /^(recovery|failover)-/.test(key),
  Failover: ({ key }) => key.startsWith('failover-'),
};

/** Returns the entries that show a pattern, in the order of their ends. Unlike events, none is evicted. */
export const entriesWithPattern = (entries: readonly AccountEntry[], pattern: MessagePattern) =>
  entries
    .filter((entry) => hasExcerpt(entry) && SHOWS_PATTERN[pattern]?.(entry))
    .sort((a, b) => a.span.toUs - b.span.toUs);

/** True if an occurrence of the pattern at this time is the one that the entry shows. */
export const coversPattern = (
  { span }: AccountEntry,
  pattern: MessagePattern,
  us: Micros,
): boolean => span.fromUs <= us && us <= span.toUs + (pattern === 'Failover' ? AFTERMATH_US : 0);
