import { FIRST_AID } from '../../lessons/incidents/first-aid.ts';
import { isIncidentName } from '../../lessons/names.ts';
import { useAppState } from '../kit/hooks/page.ts';
import styles from './incident.module.css';

/** Says what to do at once about the open incident. A drill has no such advice. */
export function FirstAidNote() {
  const name = useAppState((state) => state.lesson);
  if (!isIncidentName(name)) return null;
  const { advice, source } = FIRST_AID[name];
  return (
    <p role="note" className={styles['advice']}>
      <b>Right now:</b> {advice}{' '}
      <a href={source} target="_blank" rel="noopener noreferrer">
        {source.includes('//dev.mysql.com/') ? 'MySQL docs' : 'AWS docs'}
      </a>
    </p>
  );
}
