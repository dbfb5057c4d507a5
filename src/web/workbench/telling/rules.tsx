import { ShieldAlert } from 'lucide-react';
import { useState } from 'react';
import { formatCount } from '../../../text/format.ts';
import { useSummary } from '../hooks/page.ts';
import { loadedLater } from '../kit/later.tsx';
import styles from './rules.module.css';

const Violations = loadedLater(async () => (await import('./violations.tsx')).Violations);

/** Rules of the protocol that this run has broken: nothing, while all hold. */
export function Rules() {
  const { violations } = useSummary((summary) => summary.checker);
  // Put away, a card stays away until another rule is broken.
  const [put, setPut] = useState(0);
  if (violations.length === 0) return null;
  const open = violations.length > put;
  const label = `${formatCount(violations.length, 'invariant')} violated`;
  return (
    <>
      <button
        type="button"
        className={styles['broken']}
        aria-expanded={open}
        onClick={() => setPut(open ? violations.length : 0)}
      >
        <ShieldAlert aria-hidden="true" />
        {label}
      </button>
      {open ? <Violations all={violations} close={() => setPut(violations.length)} /> : null}
    </>
  );
}
