import { Link, X } from 'lucide-react';
import type { EntityRef } from '../../../app/store/app-store.ts';
import { OLDER_ENGINE_NOTICE } from '../../../scenario/links/engine-notice.ts';
import { ENGINE_VERSION } from '../../../sim/aurora/settings/engine-version.ts';
import { PROTOCOL_MUTATIONS } from '../../../sim/aurora/settings/mutation-list.ts';
import { formatList } from '../../../text/format.ts';
import { formatClockTime } from '../../../text/time.ts';
import type { Evidence, Violation } from '../../../verify/invariants/invariant.ts';
import { Button, IconButton } from '../../kit/button.tsx';
import { useCommand, usePage } from '../../kit/hooks/page.ts';
import styles from './violation-indicator.module.css';

interface ViolationsCardProps {
  readonly violations: readonly Violation[];
  onClose(): void;
}

/**
 * Lists the violated invariants, each with its time and evidence, and explains the likely cause.
 */
export function ViolationsCard({ violations, onClose }: ViolationsCardProps) {
  return (
    <section className={styles['card']} aria-label="Invariant violations" role="alert">
      <IconButton className={styles['close']} label="Dismiss" icon={X} onClick={onClose} />
      {violations.map((violation, index) => (
        <ViolationDetails key={violation.invariant} violation={violation} isFirst={index === 0} />
      ))}
      <ViolationCause violations={violations} />
    </section>
  );
}

interface ViolationDetailsProps {
  readonly violation: Violation;
  /** Only the first violation is expanded, because later ones are often its consequences. */
  readonly isFirst: boolean;
}

function ViolationDetails({ violation, isFirst }: ViolationDetailsProps) {
  const { director } = usePage();
  const copyLink = useCommand('copy-link');
  const { invariant, title, says, at, evidence } = violation;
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
        <Button
          icon={Link}
          onClick={() => {
            director.seek(at);
            void copyLink.run();
          }}
        >
          Copy link
        </Button>
      </div>
    </details>
  );
}

/**
 * Lists the records, pages, segments and instances involved in a violation. Clicking one selects
 * it.
 */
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
