import styles from './panel.module.css';

interface LessonFiguresProps {
  readonly rows: readonly (readonly [name: string, value: string])[];
}

/** A chapter has no side panel, so the figures that its text refers to go under the picture. */
export function LessonFigures({ rows }: LessonFiguresProps) {
  if (rows.length === 0) return null;
  return (
    <ul className={styles['figures']} data-lesson-figures>
      {rows.map(([name, value]) => (
        <li key={name}>
          {name}: <b>{value}</b>
        </li>
      ))}
    </ul>
  );
}
