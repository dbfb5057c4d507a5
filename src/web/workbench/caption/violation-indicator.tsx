import { ShieldAlert } from 'lucide-react';
import { useState } from 'react';
import { formatCount } from '../../../text/format.ts';
import { Button } from '../../kit/button.tsx';
import { useRunSummary } from '../../kit/hooks/page.ts';
import styles from './violation-indicator.module.css';
import { ViolationsCard } from './violations-card.tsx';

/**
 * Shows a badge and a card for the invariants that this run has violated. Renders nothing if there
 * are none.
 */
export function ViolationIndicator() {
  const violations = useRunSummary(({ checker }) => checker.violations);
  // A dismissed card stays closed until another invariant is violated.
  const [dismissedCount, setDismissedCount] = useState(0);
  if (violations.length === 0) return null;
  const open = violations.length > dismissedCount;
  const label = `${formatCount(violations.length, 'invariant')} violated`;
  return (
    <div className={styles['indicator']}>
      <Button
        kind="danger"
        icon={ShieldAlert}
        aria-expanded={open}
        onClick={() => setDismissedCount(open ? violations.length : 0)}
      >
        {label}
      </Button>
      {open ? (
        <ViolationsCard
          violations={violations}
          onClose={() => setDismissedCount(violations.length)}
        />
      ) : null}
    </div>
  );
}
