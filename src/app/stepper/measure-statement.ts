import { CostMeter, type StatementCost } from '../../analysis/requests/cost/statement-cost.ts';
import { getInstance, instanceIds } from '../../sim/aurora/view/view-actors.ts';
import type { RunPlayer } from '../run/run-player.ts';

/**
 * Returns what the typed statement that arrives in event `startCount` has cost by the playhead. The
 * cost under a result covers a whole script, so this runs the same meter for the one statement.
 */
export function measureStatement(player: RunPlayer, startCount: number): StatementCost | null {
  const envelope = player.eventAt(startCount)?.envelope;
  if (envelope?.type !== 'QUERY') return null;
  const running = envelope.message;
  const index = player
    .run()
    .interventions.findIndex(
      ({ act }) => act.op === 'sql' && act.statements.includes(running.statement),
    );
  if (index < 0) return null;
  const [world, meter] = [player.forkBeforeAct(index), new CostMeter()];
  while (world.count < startCount - 1 && world.step());
  const instances = new Map(instanceIds(world).map((id) => [id, getInstance(world, id).context]));
  while (world.count < player.count()) {
    const event = world.step();
    if (!event) break;
    const { to } = event.envelope;
    if (!instanceIds(world).includes(to)) continue;
    const [before, after] = [instances.get(to), getInstance(world, to).context];
    instances.set(to, after);
    if (before) meter.read(event, running, { before, after });
  }
  return meter.total(false);
}
