import type { RunBranch } from '../../../app/run/run-history.ts';
import { formatCount } from '../../../text/format.ts';
import { formatClockTime } from '../../../text/time.ts';
import { LinkButton } from '../../kit/link-button.tsx';
import styles from './account.module.css';

interface BranchListProps {
  readonly branches: readonly RunBranch[];
  switchTo(branch: RunBranch): void;
}

/** Lists the runs that the user left by acting in their past. */
export const BranchList = ({ branches, switchTo }: BranchListProps) =>
  branches.length === 0 ? null : (
    <details className={styles['branches']}>
      <summary className="link">
        {formatCount(branches.length, 'other branch', 'other branches')}
      </summary>
      <ul>
        {branches.map((branch) => (
          <li key={branch.id}>
            <LinkButton onClick={() => switchTo(branch)}>{`Switch to: ${branch.title}`}</LinkButton>
            {` left at ${formatClockTime(branch.leftAt.timeUs)}`}
          </li>
        ))}
      </ul>
    </details>
  );
