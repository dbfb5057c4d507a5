import { group } from 'd3-array';
import type { Account } from '../../../../../analysis/account/account.ts';
import { wholeWaitUs } from '../../../../../analysis/account/clients/experience.ts';
import { changeTimesOf } from '../../../../../analysis/metrics/changes.ts';
import {
  describeLanes,
  inOneLine,
  readMoment,
  TRACK_NAMES,
} from '../../../../../analysis/metrics/moment.ts';
import { describeRun } from '../../../../../analysis/metrics/tracks.ts';
import { entryLabel } from '../../../../../app/sandbox/strip/strip-text.ts';
import { formatCount } from '../../../../../text/format.ts';
import { formatClockTime, formatSpan } from '../../../../../text/time.ts';
import { DataTable } from '../../frame/data-table.tsx';
import { ViewPlaceholder } from '../../frame/view-placeholder.tsx';
import styles from './tracks.module.css';
import { useAxisDrawing } from './use-axis.ts';

const MAX_COMMITS = 200;

function changeRows(account: Account): readonly (readonly string[])[] {
  const rows = changeTimesOf(account).map((us) => {
    const moment = readMoment(account, us);
    const entries = account.entries.filter(({ at }) => at.timeUs === us).map(entryLabel);
    const tracks = [moment.commit, moment.copies, moment.lag].map(inOneLine);
    return [moment.clock, entries.join(', '), ...tracks, describeLanes(moment) || 'all up'];
  });
  // The clock shows few digits, so several changes can have one time. The last is their result.
  return Array.from(group(rows, ([clock]) => clock).values(), (same) => {
    const [clock = '', , ...tracks] = same.at(-1) ?? [];
    return [clock, same.flatMap(([, entries]) => entries || []).join(', ') || '–', ...tracks];
  });
}

/** The table version of the tracks: every change of the run, and its latest commits. */
export function TracksTable() {
  const account = useAxisDrawing()?.account;
  if (!account) return <ViewPlaceholder />;
  const commits = account.commits.slice(account.commits.length - MAX_COMMITS).toReversed();
  return (
    <div className={styles['tables']}>
      <DataTable
        caption={describeRun(account)}
        headers={['Time', 'What happened', ...Object.values(TRACK_NAMES), 'Machines']}
        rows={changeRows(account)}
      />
      <DataTable
        name="Commits"
        caption={`Latest ${formatCount(commits.length, 'commit')}, newest first (simulated).`}
        headers={['Commit', 'First sent at', 'Answered at', TRACK_NAMES.commit]}
        rows={commits.map((commit) => [
          `Transaction\u00a0${commit.txn}`,
          formatClockTime(commit.beganUs),
          formatClockTime(commit.timeUs),
          formatSpan(wholeWaitUs(commit)),
        ])}
      />
    </div>
  );
}
