import { CircleAlert, CircleX } from 'lucide-react';
import type { ReactNode } from 'react';
import { MISCONCEPTIONS, type Misconception } from '../../../lessons/articles/corrections.ts';
import { type MisconceptionVerdict, VERDICT_LABELS } from '../../../lessons/articles/verdict.ts';
import { APPENDIX_TITLES } from '../../../lessons/contents.ts';
import type { Chapter } from '../../../lessons/steps/step.ts';
import styles from './story.module.css';

const ICONS = {
  'true with a nuance': CircleAlert,
  corrected: CircleX,
} as const satisfies Record<MisconceptionVerdict, unknown>;

/** What one may have read about the matter of a chapter, and how it is. */
export function Cards({ chapter }: { readonly chapter: Chapter }) {
  const cards = MISCONCEPTIONS.filter(({ id }) => chapter.corrections.includes(id));
  if (cards.length === 0) return null;
  return (
    <section aria-label={APPENDIX_TITLES.read} className={styles['cards']}>
      {cards.map((card) => (
        <Card key={card.id} card={card} />
      ))}
    </section>
  );
}

/** What is made of something that one may have read: a mark, and the word. */
function VerdictLabel({ verdict }: { readonly verdict: MisconceptionVerdict }) {
  const Icon = ICONS[verdict];
  return (
    <p className={styles['verdict']}>
      <Icon className={styles['icon']} aria-hidden="true" /> {VERDICT_LABELS[verdict]}
    </p>
  );
}

interface CardProps {
  readonly card: Misconception;
  /** What leads on from here. */
  readonly children?: ReactNode;
}

/** Something that one may have read: the verdict, how it is, and who says so. */
export function Card({ card, children }: CardProps) {
  return (
    <article className={styles['card']} data-verdict={card.verdict}>
      <p className={styles['read']}>“{card.claim}”</p>
      <VerdictLabel verdict={card.verdict} />
      <p>{card.correction}</p>
      <p className={styles['source']}>Source: {card.source}</p>
      {children}
    </article>
  );
}
