import { type EditedLog, NODES } from '../edited-log.ts';
import { parseTable } from '../table.ts';

export function formatRecords({ records, groupNumbers }: EditedLog): string {
  const lines = records.map(({ lsn, group, holders, isEnd }) => {
    const cells = NODES.map((node) => (holders.includes(node) ? 'x' : '.')).join('');
    return `${lsn} ${groupNumbers[group]} ${cells}${isEnd ? ' end' : ''}`;
  });
  return lines.join(' / ');
}

/** Returns the records in one line, or the problem. */
export function read(text: string): string {
  const result = parseTable(text);
  return result.ok ? formatRecords(result.value.log) : result.problem;
}

export function summaryOf(text: string): string {
  const result = parseTable(text);
  return result.ok ? result.value.summary : result.problem;
}
