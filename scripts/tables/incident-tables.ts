/**
 * Prints the outcome of every incident and fix over many seeds, for `docs/operations.md`. It exits
 * with code 1 if an outcome ever contradicts the explanation that the screen would give.
 *
 * `node scripts/tables/incident-tables.ts [--seeds 50] [INCIDENT...]`
 */
import { parseArgs } from 'node:util';
import { extent, range } from 'd3-array';
import { recordRun } from '../../src/analysis/incidents/recorder.ts';
import type { Incident, Outcome } from '../../src/lessons/incidents/incident.ts';
import { INCIDENTS } from '../../src/lessons/incidents/incidents.ts';
import type { Run } from '../../src/scenario/run.ts';

const { values, positionals } = parseArgs({
  options: { seeds: { type: 'string', default: '50' } },
  allowPositionals: true,
});
const seeds = range(1, Number(values.seeds) + 1);

const NUMBER = /\d[\d,]*/;

/** Merges labels that differ only in their number, as in "Recovered in 24–29 s". */
function summarizeLabels(outcomes: readonly Outcome[]): string {
  const numberIn = ({ label }: Outcome) => Number(NUMBER.exec(label)?.[0].replace(',', ''));
  return [...Map.groupBy(outcomes, ({ label }) => label.replace(NUMBER, '#'))]
    .map(([form, alike]) => form.replace('#', [...new Set(extent(alike, numberIn))].join('–')))
    .join('; ');
}

function printRow(title: string, incident: Incident, run: Run, shouldResolve: boolean): void {
  const outcomes = seeds.map((seed) => incident.assess(recordRun({ ...run, seed }), run));
  const resolved = outcomes.filter(({ isResolved }) => isResolved).length;
  console.log(`| ${title} | ${resolved} of ${seeds.length} | ${summarizeLabels(outcomes)} |`);
  if (resolved !== (shouldResolve ? seeds.length : 0)) process.exitCode = 1;
}

console.log('| Incident | Fix | Resolved | Outcome |\n| --- | --- | --- | --- |');
for (const [name, incident] of Object.entries(INCIDENTS)) {
  if (positionals.length > 0 && !positionals.includes(name)) continue;
  printRow(`\`${name}\` | None`, incident, incident.run, false);
  for (const { label, apply, resolves } of incident.fixes)
    printRow(`| ${label}`, incident, apply(incident.run), resolves);
}
