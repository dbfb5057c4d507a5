import type { Act } from '../../sim/aurora/intervention.ts';
import { RESTORED_INSTANCE_ID } from '../../sim/aurora/volume/topology.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';

export const isSteppable = ({ kind }: Statement): boolean =>
  ['insert', 'update', 'delete', 'select', 'commit'].includes(kind);

/** True if an act has a statement to step through. The picture does not show a restored volume. */
export const hasSteps = (act: Act): boolean =>
  act.op === 'sql' && act.endpoint !== RESTORED_INSTANCE_ID && act.statements.some(isSteppable);
