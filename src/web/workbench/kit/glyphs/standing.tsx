import { icons } from '../../../../graphics/scene/drawing/icons.ts';
import type { ThingCondition } from '../../../../status/components/condition.ts';
import styles from './standing.module.css';

/** How a thing stands in a word, with the sign that the stage has for it. */
export const Standing = ({ of: { sign, tone, expert } }: { readonly of: ThingCondition }) => (
  <span className={styles['standing']} data-tone={tone}>
    {sign ? (
      <svg viewBox="0 0 24 24" aria-hidden="true">
        <path d={icons[sign]} />
      </svg>
    ) : null}
    {expert}
  </span>
);

/** The same where there is a sign for it, and nothing where all is well. */
export const Trouble = ({ of }: { readonly of: ThingCondition }) =>
  of.sign ? <Standing of={of} /> : null;
