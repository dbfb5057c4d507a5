import { formatClockTime } from '../../../../../sim/aurora/narration/clock-text.ts';
import { DataTable } from '../../frame/data-table.tsx';
import { SIDES } from './broken-lines.tsx';
import { BrokenFrame } from './broken-question.tsx';
import { useBroken } from './use-broken.ts';

/** The story as a table. */
export function BrokenTable() {
  const { rule, story } = useBroken();
  return (
    <BrokenFrame>
      {story === null ? null : (
        <DataTable
          caption={`“${rule.title}”: the same actions with the rule broken and in place (simulated).`}
          heads={['Step', 'Time', 'Run', 'What happens']}
          rows={story.lines.map(({ at, side, says }, i) => [
            i + 1,
            formatClockTime(at.timeUs),
            SIDES[side],
            says,
          ])}
        />
      )}
    </BrokenFrame>
  );
}
