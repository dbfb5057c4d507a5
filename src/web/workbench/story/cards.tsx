import { CircleAlert, CircleX } from 'lucide-react';
import type { ReactNode } from 'react';
import { CORRECTIONS, type Correction } from '../../../lessons/articles/corrections.ts';
import { type PassageVerdict, VERDICT_LABELS } from '../../../lessons/articles/verdict.ts';
import { LIST_TITLES } from '../../../lessons/contents.ts';
import type { Chapter } from '../../../lessons/steps/step.ts';
import styles from './story.module.css';

const ICONS = {
  'true with a nuance': CircleAlert,
  corrected: CircleX,
} as const satisfies Record<PassageVerdict, unknown>;

/** What one may have read about the matter of a chapter, and how it is. */
export function Cards({ chapter }: { readonly chapter: Chapter }) {
  const cards = CORRECTIONS.filter(({ id }) => chapter.corrections.includes(id));
  if (cards.length === 0) return null;
  return (
    <section aria-label={LIST_TITLES.read} className={styles['cards']}>
      {cards.map((card) => (
        <Card key={card.id} card={card} />
      ))}
    </section>
  );
}

/** What is made of something that one may have read: a mark, and the word. */
function VerdictLabel({ verdict }: { readonly verdict: PassageVerdict }) {
  const Icon = ICONS[verdict];
  return (
    <p className={styles['verdict']}>
      <Icon className={styles['icon']} aria-hidden="true" /> {VERDICT_LABELS[verdict]}
    </p>
  );
}

interface CardProps {
  readonly card: Correction;
  /** What leads on from here. */
  readonly children?: ReactNode;
}

/** Something that one may have read: the verdict, how it is, and who says so. */
export function Card({ card, children }: CardProps) {
  return (
    <article className={styles['card']} data-verdict={card.verdict}>
      <p className={styles['read']}>“{card.read}”</p>
      <VerdictLabel verdict={card.verdict} />
      <p>{card.correction}</p>
      <p className={styles['source']}>Source: {card.source}</p>
      {children}
    </article>
  );
}
