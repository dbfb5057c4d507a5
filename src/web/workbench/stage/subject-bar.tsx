import { X } from 'lucide-react';
import { hasTiles, openedGroupId, openGroup } from '../../../analysis/cluster/tiles/has-tiles.ts';
import { describeLaterValue, describeOwnStatement } from '../../../app/own-statement/marks.ts';
import { lastTypedAct } from '../../../app/store/own-statement-choice.ts';
import { Button } from '../../kit/button.tsx';
import { focusRegion } from '../../kit/focus-region.ts';
import { useAppState, usePage, useRunSummary } from '../../kit/hooks/page.ts';
import { useOwnStatement } from '../hooks/use-own-statement.ts';
import { ProtectionGroupSelect } from '../views/frame/group-select.tsx';
import styles from './subject-bar.module.css';

/** Among tiles, shows the focused protection group's nodes as rows, or goes back. */
function OpenGroupButton() {
  const { player, store } = usePage();
  const isTiled = useRunSummary(() => hasTiles(player.run().scenario.config));
  const isOpen = useAppState(({ opened }) => openedGroupId(opened) !== null);
  const toggle = (): void => {
    const { focusGroup, setOpened } = store.getState();
    setOpened(isOpen ? null : openGroup(focusGroup === 'all' ? 0 : focusGroup));
  };
  return isTiled ? (
    <Button kind="quiet" onClick={toggle}>
      {isOpen ? 'Close group' : 'Open group'}
    </Button>
  ) : null;
}

/** Says what the picture follows: the user's own statement, and a protection group. */
export function SubjectBar() {
  const { player, director, store } = usePage();
  const readOwn = useOwnStatement();
  const title = useRunSummary(() => {
    const own = readOwn();
    return own && describeOwnStatement(own);
  });
  const later = useRunSummary(() => {
    const own = readOwn();
    return own && describeLaterValue(own);
  });
  const goToResult = (): void => {
    const at = readOwn()?.endedAt;
    if (at) director.pauseAt(at);
  };
  const leave = (): void => {
    // The button is about to disappear, and would take the keyboard's focus with it.
    focusRegion(document.getElementById('stage'));
    store.getState().leaveStatement(lastTypedAct(player.run().interventions));
  };
  return (
    <div className={styles['bar']}>
      {title ? (
        <section aria-label="Followed statement">
          <p>
            <span>Following </span>
            <button type="button" title="Go to the moment of its result" onClick={goToResult}>
              {title}
            </button>
          </p>
          {later ? <small>{later}</small> : null}
          <Button kind="quiet" icon={X} onClick={leave}>
            Follow the workload
          </Button>
        </section>
      ) : null}
      <ProtectionGroupSelect />
      <OpenGroupButton />
    </div>
  );
}
