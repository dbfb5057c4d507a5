/** Formats the report of `redoscope drill` for a terminal. */
import { neutralizeControlCharacters } from '../../../analysis/drill/fix-commands.ts';
import { formatList } from '../../../text/format.ts';
import type { DrillReport } from './report.ts';

type DrillRow = DrillReport['drills'][number];

/** A little longer than any identifier that RDS accepts. */
const MAX_NAME_LENGTH = 80;

/** Makes a name from the input safe to print. */
export const printable = (name: string): string =>
  neutralizeControlCharacters(
    name.length > MAX_NAME_LENGTH ? `${name.slice(0, MAX_NAME_LENGTH)}…` : name,
  );

function alignColumns(rows: readonly (readonly string[])[]): readonly string[] {
  const cells = rows.map((row) => row.map(printable));
  const widthOf = (column: number) => Math.max(...cells.map((row) => row[column]?.length ?? 0));
  return cells.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widthOf(column)))
      .join('  ')
      .trimEnd(),
  );
}

function formatOutage({ writeOutageMs, recovered }: DrillRow): string {
  const time = `${Math.round(writeOutageMs / 1_000)} s`;
  return recovered ? time : `NOT RECOVERED after ${time}`;
}

function formatPromoted({ promoted, recovered, published }: DrillRow): string {
  if (promoted !== null) return promoted;
  if (!recovered) return 'none left';
  return published === null ? 'no failover' : 'none (writer recreated)';
}

function formatFindings({ verdict, findings, assumptions }: DrillReport): readonly string[] {
  if (verdict === 'clear')
    return [assumptions.length === 0 ? 'No findings.' : 'No findings, but see the assumptions.'];
  return findings.flatMap(({ id, message, fixCommand, fixOmissions, fixTiming }) => [
    `Finding (${id}): ${message}`,
    ...fixCommand.split('\n').map((command, i) => `  ${i === 0 ? 'Fix:' : '    '} ${command}`),
    ...[fixOmissions, fixTiming].flatMap((note) => (note === null ? [] : `  ${note}`)),
  ]);
}

const formatUndecided = ({ undecided }: DrillReport): readonly string[] => [
  ...undecided.map(({ id, question }) => `Undecided (${id}): Could not check ${question}.`),
  ...new Set(undecided.flatMap(({ needs }) => needs.map((need) => `  ${need}`))),
];

const formatInstances = ({ instances }: DrillReport): readonly string[] =>
  alignColumns([
    ['Instance', 'Role', 'Zone', 'Tier', 'Size'],
    ...instances.map(({ id, identifier, az, zone, tier, size, isSizeAssumed }, index) => [
      identifier,
      `${index === 0 ? 'writer' : 'reader'} (${id})`,
      `${az} (${zone ?? 'assumed'})`,
      `${tier}`,
      isSizeAssumed ? `${size} (assumed)` : size,
    ]),
  ]);

const formatDrills = ({ drills }: DrillReport): readonly string[] =>
  alignColumns([
    ['Drill', 'Promoted', 'Without writes (simulated)', 'Commits lost', "AWS's published range"],
    ...drills.map((drill) => [
      drill.zone === null ? drill.title : `${drill.title} (${drill.zone})`,
      formatPromoted(drill),
      formatOutage(drill),
      `${drill.lostCommits}`,
      drill.published?.text ?? '-',
    ]),
  ]);

function formatNotes({ drills, timing }: DrillReport): readonly string[] {
  const ties = drills
    .filter(({ candidates }) => candidates.length > 1)
    .map(({ candidates }) => {
      const choice = candidates.length === 2 ? 'either' : 'any of them';
      return `${formatList(candidates)} are tied, so ${choice} may be promoted.`;
    });
  const sources = drills.flatMap(({ published }) =>
    published === null ? [] : `Published ranges: ${published.source}`,
  );
  return [...new Set([...ties, timing, ...sources])];
}

const formatSection = (heading: string, lines: readonly string[]): readonly string[] =>
  lines.length === 0 ? [] : [heading, ...lines.map((line) => `  ${line}`)];

export function formatDrillTable(report: DrillReport): string {
  const skipped = report.skipped.map(
    ({ identifier, cause }) => `${printable(identifier ?? '(unnamed)')}: ${cause}`,
  );
  return [
    [
      `Cluster ${printable(report.cluster ?? '(unnamed)')}${report.region ? ` in ${report.region}` : ''}`,
    ],
    formatFindings(report),
    formatUndecided(report),
    formatInstances(report),
    formatDrills(report),
    formatNotes(report),
    formatSection('Assumptions:', report.assumptions),
    formatSection('To replace assumptions with facts, add the output of:', report.missingCommands),
    formatSection('Not drilled:', skipped),
  ]
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.map(neutralizeControlCharacters).join('\n'))
    .join('\n\n');
}
