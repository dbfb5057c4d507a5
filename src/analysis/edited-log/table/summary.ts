/** Says how a table was understood. */
import { formatCount } from '../../../text/format.ts';
import { type EditedLog, NODES } from '../edited-log.ts';
import { quote } from './problem.ts';
import type { WrittenTable } from './written-table.ts';

export function describeLayout(log: EditedLog, { layout }: WrittenTable, marks: string): string {
  const groups = log.groupNumbers.length > 1 ? ` in ${log.groupNumbers.length} groups` : '';
  const records = formatCount(log.records.length, 'record');
  return `Read ${records}${groups}, with ${layout}${marks && `: ${marks}`}.`;
}

export function describeNodes({ nodeNames }: WrittenTable): string | null {
  if (nodeNames.every((name, index) => name.toUpperCase().includes(`${NODES[index]}`))) return null;
  return `${quote(nodeNames[0] ?? '')} to ${quote(nodeNames.at(-1) ?? '')} are A1 to C2.`;
}
