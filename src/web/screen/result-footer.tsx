import type { SqlHistoryEntry } from '../../app/store/app-store.ts';
import { usePage, useRunSummary } from '../kit/hooks/page.ts';
import { TermText } from '../kit/term-text.tsx';
import { costText } from './cost-text.ts';
import styles from './result-footer.module.css';
import { StepButton } from './step-button.tsx';

/**
 * Stands under a typed statement's outcome, in the SQL panel and in “Try your own”. It is empty for
 * text that is not part of the run, such as a syntax error or an undone statement.
 */
export function ResultFooter({ entry }: { readonly entry: SqlHistoryEntry }) {
  const { sqlRunner } = usePage();
  // An entry is listed before its statement joins the run, and does not change while it waits.
  const intervention = useRunSummary(() => sqlRunner.interventionOf(entry.id));
  if (!intervention) return null;
  const cost = entry.outcome.kind === 'waiting' ? undefined : entry.outcome.cost;
  return (
    <div className={styles['footer']} data-result-footer>
      {cost ? (
        <p>
          <TermText text={costText(cost)} />
        </p>
      ) : null}
      <StepButton entry={entry} intervention={intervention} />
    </div>
  );
}
