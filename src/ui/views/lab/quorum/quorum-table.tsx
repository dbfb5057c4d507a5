import { LOSSES } from '../../../../laboratory/quorum/group.ts';
import {
  LOST,
  lastingText,
  oftenText,
  timesText,
} from '../../../../scene/laboratory/quorum-words.ts';
import { DataTable } from '../../frame/data-table.tsx';
import { QuorumFrame } from './quorum-question.tsx';
import { useQuorum } from './use-quorum.ts';

/** The figures behind the picture. */
export function QuorumTable() {
  const used = useQuorum();
  return (
    <QuorumFrame used={used}>
      <DataTable
        caption="How often it comes to what under each rule, somewhere in the fleet. Data is lost so often at most."
        heads={[
          'Rule, and what happens',
          'How often (computed)',
          'Times a year (computed)',
          'Simulated: 95 of 100 such ranges hold the true number',
          'Chance within a year (computed)',
          'Every single loss, a year (computed)',
          'For about (computed)',
        ]}
        rows={used.rows.flatMap(({ name, risks }) =>
          LOSSES.map((loss) => {
            const { perYear, timesPerYear, chance, lastsYears, simulated } = risks[loss];
            return [
              `${name}: ${LOST[loss]}`,
              oftenText(perYear),
              timesText(perYear),
              simulated ? `${timesText(simulated.low)} to ${timesText(simulated.high)}` : '–',
              timesText(chance),
              timesText(timesPerYear),
              loss === 'data' ? '–' : lastingText(lastsYears),
            ];
          }),
        )}
      />
    </QuorumFrame>
  );
}
