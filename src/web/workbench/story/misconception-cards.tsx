import { CircleAlert, CircleX } from 'lucide-react';
import type { ReactNode } from 'react';
import { MISCONCEPTIONS, type Misconception } from '../../../lessons/articles/misconceptions.ts';
import { type MisconceptionVerdict, VERDICT_LABELS } from '../../../lessons/articles/verdict.ts';
import { APPENDIX_TITLES } from '../../../lessons/contents.ts';
import type { Chapter } from '../../../lessons/steps/step.ts';
import styles from './story-panel.module.css';

const VERDICT_ICONS = {
  'true with a nuance': CircleAlert,
  corrected: CircleX,
} as const satisfies Record<MisconceptionVerdict, unknown>;

/** What one may have read about the matter of a chapter, and how it is. */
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

/** What is made of something that one may have read: a mark, and the word. */
function VerdictLabel({ verdict }: { readonly verdict: MisconceptionVerdict }) {
  const Icon = VERDICT_ICONS[verdict];
  return (
    <p className={styles['verdict']}>
      <Icon className={styles['icon']} aria-hidden="true" /> {VERDICT_LABELS[verdict]}
    </p>
  );
}

interface MisconceptionCardProps {
  readonly misconception: Misconception;
  /** What leads on from here. */
  readonly children?: ReactNode;
}

/** Something that one may have read: the verdict, how it is, and who says so. */
export function MisconceptionCard({ misconception, children }: MisconceptionCardProps) {
  return (
    <article className={styles['card']} data-verdict={misconception.verdict}>
      <p className={styles['claim']}>“{misconception.claim}”</p>
      <VerdictLabel verdict={misconception.verdict} />
      <p>{misconception.correction}</p>
      <p className={styles['source']}>Source: {misconception.source}</p>
      {children}
    </article>
  );
}
