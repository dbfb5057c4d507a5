import { CircleAlert, CircleX } from 'lucide-react';
import { MISCONCEPTIONS, type Misconception } from '../../../lessons/articles/misconceptions.ts';
import { type MisconceptionVerdict, VERDICT_LABELS } from '../../../lessons/articles/verdict.ts';
import { APPENDIX_TITLES } from '../../../lessons/contents.ts';
import type { Chapter } from '../../../lessons/steps/step.ts';
import styles from './story-panel.module.css';

const VERDICT_ICONS = {
  'true with a nuance': CircleAlert,
  corrected: CircleX,
} as const satisfies Record<MisconceptionVerdict, unknown>;

/** Lists the common misconceptions that a chapter corrects. */
export function ChapterMisconceptions({ chapter }: { readonly chapter: Chapter }) {
  const misconceptions = MISCONCEPTIONS.filter(({ id }) => chapter.corrections.includes(id));
  if (misconceptions.length === 0) return null;
  return (
    <section aria-label={APPENDIX_TITLES.read} className={styles['cards']}>
      {misconceptions.map((card) => (
        <MisconceptionCard key={card.id} misconception={card} />
      ))}
    </section>
  );
}

/** Shows the verdict on a misconception as an icon and a label. */
function VerdictLabel({ verdict }: { readonly verdict: MisconceptionVerdict }) {
  const Icon = VERDICT_ICONS[verdict];
  return (
    <p className={styles['verdict']}>
      <Icon className={styles['icon']} aria-hidden="true" /> {VERDICT_LABELS[verdict]}
    </p>
  );
}

/** A card for one misconception: the claim, the verdict, the correction and its source. */
function MisconceptionCard({ misconception }: { readonly misconception: Misconception }) {
  return (
    <article className={styles['card']} data-verdict={misconception.verdict}>
      <p className={styles['claim']}>“{misconception.claim}”</p>
      <VerdictLabel verdict={misconception.verdict} />
      <p>{misconception.correction}</p>
      <p className={styles['source']}>Source: {misconception.source}</p>
    </article>
  );
}
