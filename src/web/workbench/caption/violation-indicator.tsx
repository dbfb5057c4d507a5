import { ShieldAlert, X } from 'lucide-react';
import { useState } from 'react';
import type { EntityRef } from '../../../app/store/app-store.ts';
import { OLDER_ENGINE_NOTICE } from '../../../scenario/links/engine-notice.ts';
import { ENGINE_VERSION } from '../../../sim/aurora/settings/engine-version.ts';
import { PROTOCOL_MUTATIONS } from '../../../sim/aurora/settings/mutation-list.ts';
import { formatCount, formatList } from '../../../text/format.ts';
import { formatClockTime } from '../../../text/time.ts';
import type { Evidence, Violation } from '../../../verify/invariants/invariant.ts';
import { Button, IconButton } from '../../kit/button.tsx';
import { usePage, useRunSummary } from '../../kit/hooks/page.ts';
import { CopyMomentButton } from '../copy-moment-button.tsx';
import styles from './violation-indicator.module.css';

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
        <section className={styles['card']} aria-label="Invariant violations" role="alert">
          <IconButton
            className={styles['close']}
            label="Dismiss"
            icon={X}
            onClick={() => setDismissedCount(violations.length)}
          />
          {violations.map((violation, index) => (
            <ViolationDetails key={violation.invariant} {...violation} isFirst={index === 0} />
          ))}
          <ViolationCause violations={violations} />
        </section>
      ) : null}
    </div>
  );
}

/** Only the first violation is expanded, because later ones are often its consequences. */
function ViolationDetails(props: Violation & { readonly isFirst: boolean }) {
  const { director } = usePage();
  const { invariant, title, says, at, evidence, isFirst } = props;
  return (
    <details open={isFirst}>
      <summary>
        {invariant}: {title}
      </summary>
      <p>{says}</p>
      <EvidenceList evidence={evidence} />
      <div className="button-row">
        <Button kind="primary" onClick={() => director.seek(at)}>
          Go to {formatClockTime(at.timeUs)}
        </Button>
        <CopyMomentButton at={at}>Copy link</CopyMomentButton>
      </div>
    </details>
  );
}

function EvidenceList({ evidence }: { readonly evidence: Evidence }) {
  const { store } = usePage();
  const { lsns = [], pages = [], segments = [], instances = [] } = evidence;
  const entities: readonly (readonly [EntityRef['kind'], string, string])[] = [
    ...lsns.map((lsn) => ['record', `${lsn}`, `LSN ${lsn}`] as const),
    ...pages.map((page) => ['page', `${page}`, `page ${page}`] as const),
    ...segments.map((id) => ['segment', id, `copy ${id}`] as const),
    ...instances.map((id) => ['instance', id, id] as const),
  ];
  if (entities.length === 0) return null;
  return (
    <ul className="button-row" aria-label="Evidence">
      {entities.slice(0, MAX_EVIDENCE_ITEMS).map(([kind, id, label]) => (
        <li key={`${kind} ${id}`}>
          <Button onClick={() => store.getState().select({ kind, id })}>{label}</Button>
        </li>
      ))}
    </ul>
  );
}

const MAX_EVIDENCE_ITEMS = 12;

/**
 * Explains the violations. They are expected if the run deliberately breaks a protocol rule, and
 * otherwise indicate a bug in Redoscope.
 */
function ViolationCause({ violations }: { readonly violations: readonly Violation[] }) {
  const { player } = usePage();
  const { mutations, engine } = player.run().scenario.config;
  const activeMutations = PROTOCOL_MUTATIONS.filter(({ id }) => mutations.includes(id));
  const violated = new Set(violations.map(({ invariant }) => invariant));
  if (activeMutations.length === 0)
    return (
      <p className={styles['cause']}>
        {engine === ENGINE_VERSION
          ? 'No protocol rule was deliberately broken in this run, so this is a bug in Redoscope. Please report it with the link.'
          : `${OLDER_ENGINE_NOTICE} You can replay it with the current engine in Scenario settings.`}
      </p>
    );
  const isExpected = activeMutations.some(({ caughtBy }) =>
    caughtBy.some((id) => violated.has(id)),
  );
  return (
    <p className={styles['cause']}>
      {isExpected
        ? 'As expected, because this run deliberately breaks a protocol rule: '
        : 'This run deliberately breaks a protocol rule: '}
      {formatList(activeMutations.map(({ title }) => `“${title}”`))}.{' '}
      {activeMutations.map(({ says }) => says).join(' ')}
    </p>
  );
}
