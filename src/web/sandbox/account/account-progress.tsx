import { accountFeedOf } from '../../../app/account/account-feed.ts';
import { describeEngineFault } from '../../../app/player/engine-fault-text.ts';
import { useSandbox } from '../../kit/hooks/sandbox.ts';
import { useFollowed } from '../../kit/hooks/use-followed.ts';
import { LinkButton } from '../../kit/link-button.tsx';
import styles from './account.module.css';

/** Shows how far the account of a long run has come, and lets the user stop it. */
export function AccountProgress() {
  const feed = accountFeedOf(useSandbox().playing);
  const { progress, isStopped, fault } = useFollowed([feed.state], () => {
    const { progress, isStopped, fault } = feed.state.getState();
    return { progress, isStopped, fault };
  });
  const isShown = progress !== null || isStopped || !!fault;
  const activity = isStopped ? 'Only part of the run is computed.' : 'Computing the run…';
  return (
    <p className={styles['progress']} hidden={!isShown}>
      <span role="status">{isShown && (fault ? describeEngineFault(fault) : activity)}</span>
      {progress === null || isStopped ? null : (
        <progress aria-label="Computed so far" value={progress} />
      )}
      {isShown && !fault ? (
        <LinkButton onClick={() => (isStopped ? feed.resume() : feed.stop())}>
          {isStopped ? 'Continue' : 'Stop'}
        </LinkButton>
      ) : null}
    </p>
  );
}
