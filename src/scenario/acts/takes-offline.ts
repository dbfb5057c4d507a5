import type { Act } from '../../sim/aurora/intervention.ts';
import type { ActTable, CommandOp, MessageFaultOp, SlowdownOp } from './act-families.ts';

const TAKES_OFFLINE: ActTable<
  boolean,
  CommandOp | SlowdownOp | MessageFaultOp | 'lose' | 'partition' | 'control' | 'corrupt'
> = { crash: true, 'crash-zone': true, isolate: true, 'isolate-zone': true };

export const isCrashOrIsolation = (act: Act): boolean =>
  TAKES_OFFLINE[act.op] === true && (!('on' in act) || act.on);
