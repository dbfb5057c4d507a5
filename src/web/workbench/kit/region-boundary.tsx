import { RotateCcw } from 'lucide-react';
import type { ReactNode } from 'react';
import { ErrorBoundary } from 'react-error-boundary';
import { useApp, useCommand, usePage } from '../hooks/page.ts';
import { Button } from './button.tsx';
import styles from './region-boundary.module.css';

interface RegionBoundaryProps {
  readonly name: string;
  readonly children: ReactNode;
}

/** Keeps one region's failure to itself: the rest of the page goes on. */
export function RegionBoundary({ name, children }: RegionBoundaryProps) {
  const { player } = usePage();
  const newer = useApp((state) => state.updateAvailable);
  return (
    <ErrorBoundary
      fallbackRender={({ error, resetErrorBoundary }) =>
        newer ? (
          <NeedsNewer name={name} />
        ) : (
          <div className={styles['card']} role="alert">
            <p className={styles['title']}>
              {name} could not be displayed. This is a bug in Redoscope.
            </p>
            <p className={styles['why']}>
              {error instanceof Error ? error.message : String(error)}
            </p>
            <div className={styles['actions']}>
              <Button icon={RotateCcw} onClick={resetErrorBoundary}>
                Try again
              </Button>
              <Button
                onClick={() => {
                  player.step('event', -1);
                  resetErrorBoundary();
                }}
              >
                Step back
              </Button>
            </div>
          </div>
        )
      }
    >
      {children}
    </ErrorBoundary>
  );
}

/** Its code went with the version that is on the screen. */
function NeedsNewer({ name }: Pick<RegionBoundaryProps, 'name'>) {
  const reload = useCommand('reload');
  return (
    <div className={styles['card']} role="alert">
      <p className={styles['title']}>{name} needs the latest version of Redoscope.</p>
      <div className={styles['actions']}>
        <Button icon={RotateCcw} onClick={() => void reload.run()}>
          Reload and resume here
        </Button>
      </div>
    </div>
  );
}
