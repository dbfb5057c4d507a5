/** SCLs name only some of a log's records. This adds the CPLs to them, and says what stays unknown. */
import { formatList } from '../../../../text/format.ts';
import { computeAnswers } from '../../answers.ts';
import { MAX_GROUPS, MAX_RECORDS, NODES } from '../../edited-log.ts';
import { readLsnLists } from '../lsn-lists.ts';
import { TableError } from '../problem.ts';
import type { Cell } from '../values.ts';
import { type Group, hasKind, holdingsOf } from './holdings.ts';

const LIST_RECORDS = 'List each group’s records in a line such as “PG 1 LSNs: 501, 503”.';

const isOpen = (group: Group): boolean => hasKind(group, 'scl') && group.declared.length === 0;

const withRecord = (groups: readonly Group[], owner: Group, lsn: number, line: number) =>
  groups.map((group) =>
    group === owner ? { ...group, records: new Map(group.records).set(lsn, line) } : group,
  );

function vclOf(groups: readonly Group[]): number | null {
  const records = groups.flatMap((each, group) => {
    const holdings = holdingsOf(each);
    return [...each.records.keys()].map((lsn) => {
      const holders = NODES.filter((_, index) => holdings[index]?.includes(lsn));
      return { lsn, group, holders, isEnd: true };
    });
  });
  records.sort((a, b) => a.lsn - b.lsn);
  return computeAnswers({ records, groupNumbers: groups.map((_, index) => index) }).byScls.vcl;
}

function refuseSharedScl(groups: readonly Group[]): void {
  for (const group of groups.filter(isOpen))
    for (const [lsn, line] of group.records) {
      const first = groups.find(({ records }) => records.has(lsn));
      if (first !== group)
        throw new TableError(
          line,
          `${lsn} is in both PG ${first?.heading?.text} and PG ${group.heading?.text}. An SCL is the LSN of one of its own group’s records, so two groups cannot share it.`,
        );
    }
}

/** Adds each CPL that no SCL names to a group, unless the choice of the group would change the VCL. */
function addCpls(written: readonly Group[], cpls: readonly Cell[]) {
  const listed = readLsnLists(cpls).flatMap((lsns, index) =>
    lsns.map((lsn) => ({ lsn, line: cpls[index]?.line ?? 1 })),
  );
  let groups = written;
  const placed: string[] = [];
  // One more than the limit is enough for the log to be refused.
  for (const { lsn, line } of listed.slice(0, MAX_RECORDS + 1)) {
    if (groups.some(({ records }) => records.has(lsn))) continue;
    const options = groups.filter(isOpen).map((group) => withRecord(groups, group, lsn, line));
    if (new Set(options.map(vclOf)).size > 1)
      throw new TableError(line, `The VCL depends on which group has ${lsn}. ${LIST_RECORDS}`);
    groups = options[0] ?? groups;
    if (options.length > 1) placed.push(`${lsn}`);
  }
  return { groups, placed };
}

export function completeScls(
  written: readonly Group[],
  cpls: readonly Cell[],
): { readonly groups: readonly Group[]; readonly notices: readonly string[] } {
  if (!written.some((group) => hasKind(group, 'scl'))) return { groups: written, notices: [] };
  refuseSharedScl(written);
  // A log with too many groups is refused later.
  const { groups, placed } = addCpls(written, written.length > MAX_GROUPS ? [] : cpls);
  const open = groups.find(isOpen);
  const notices = [
    'Each node holds every record up to its SCL.',
    open && 'Only the LSNs that the table names are records.',
    placed.length > 0 &&
      `No group is given for ${formatList(placed)}, so PG ${open?.heading?.text} is assumed.`,
    open && groups.length > 1 && `Another record could lower the VCL. ${LIST_RECORDS}`,
  ];
  return { groups, notices: notices.filter((notice) => typeof notice === 'string') };
}
