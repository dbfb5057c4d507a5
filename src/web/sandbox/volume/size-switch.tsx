import {
  DATABASE_SIZES,
  type DatabaseSize,
  databaseSizeOf,
} from '../../../app/run/database-size.ts';
import { useSandbox, useSandboxState } from '../../kit/hooks/sandbox.ts';
import styles from './volume.module.css';

/** Two buttons that choose between the sandbox's clusters. Any other run has no switch. */
export function SizeSwitch() {
  const { playing, presenter, app } = useSandbox();
  // A tour has its own controls, and during steps the header names them.
  const current = useSandboxState(({ screen, isInTour }) =>
    !screen || isInTour || screen.steps ? null : databaseSizeOf(playing.player.run()),
  );
  const open = async (size: DatabaseSize): Promise<void> => {
    // If the tiles cannot be loaded, the caption says so and the run stays.
    if (size === '10 GB' || (await presenter.loader.load())) app?.openSize(size);
  };
  return (
    <div
      className={styles['size']}
      role="group"
      aria-label="Database size"
      title="Two separate clusters"
      hidden={!current}
    >
      <span className={styles['label']} aria-hidden="true">
        Database size
      </span>
      <span className={styles['options']}>
        {DATABASE_SIZES.map((size) => (
          <button
            key={size}
            type="button"
            aria-pressed={size === current}
            onClick={() => void open(size)}
          >
            {size}
          </button>
        ))}
      </span>
    </div>
  );
}
