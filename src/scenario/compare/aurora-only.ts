import type { Act } from '../../sim/aurora/intervention.ts';
import type { ActTable, VolumeOp } from '../acts/act-families.ts';

const NETWORK = 'its network faults are not simulated';
const CONTROL_PLANE = 'it has no control plane';
const ZONE_C = 'it has nothing in AZ C';

/** The volume's own acts share one reason. Clients' acts reach MySQL, and the rest depend on their target. */
const REASONS: ActTable<
  string,
  VolumeOp | 'lose' | 'corrupt' | 'write' | 'read' | 'workload' | 'crash' | 'restore' | 'slow'
> = {
  'crash-zone': ZONE_C,
  'restore-zone': ZONE_C,
  isolate: NETWORK,
  'isolate-zone': NETWORK,
  partition: NETWORK,
  'drop-next': NETWORK,
  'drop-redo': NETWORK,
  'drop-ack': NETWORK,
  loss: NETWORK,
  duplicate: NETWORK,
  control: CONTROL_PLANE,
  promote: CONTROL_PLANE,
  'add-instance': 'only one replica, added for Compare in AZ C, has a counterpart there',
  'remove-instance': 'it always has one primary and one standby',
  'set-tier': 'it has only one standby to promote',
  sql: 'console SQL goes only to Aurora’s instances',
  'reserve-row': 'its workload cannot reserve a row',
  records: 'it accepts statements, not raw redo records',
};

/** Returns why mirrored MySQL has no equivalent of an act, as a lowercase clause to follow a colon. */
export function whyNoMysqlCounterpart(act: Act): string {
  if (act.op === 'crash' || act.op === 'restore' || act.op === 'slow')
    return /^[WR]/.test(act.target) ? 'it has no such instance' : ZONE_C;
  return REASONS[act.op] ?? 'its volumes are whole disks of a fixed size, without segments';
}
