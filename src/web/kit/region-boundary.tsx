import { RotateCcw } from 'lucide-react';
import type { ReactNode } from 'react';
import { ErrorBoundary } from 'react-error-boundary';
import { Button } from './button.tsx';
import { useAppState, useCommand, usePage } from './hooks/page.ts';
import styles from './region-boundary.module.css';

interface RegionErrorBoundaryProps {
  readonly name: string;
  readonly children: ReactNode;
}

/** Contains a render error to one region, so that the rest of the page keeps working. */
export function RegionErrorBoundary({ name, children }: RegionErrorBoundaryProps) {
  const { player } = usePage();
  const hasUpdate = useAppState((state) => state.updateAvailable);
  return (
    <ErrorBoundary
      fallbackRender={({ error, resetErrorBoundary }) =>
        hasUpdate ? (
          <UpdateRequiredCard name={name} />
        ) : (
          <div className={styles['card']} role="alert">
            <p className={styles['title']}>
              {name} could not be displayed. This is a bug in Redoscope.
            </p>
            <p className={styles['reason']}>
              {error instanceof Error ? error.message : String(error)}
            </p>
            <div className="button-row">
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

/**
 * Asks the user to reload, because a newer build has replaced the code that this region needs to
 * load.
 */
function UpdateRequiredCard({ name }: Pick<RegionErrorBoundaryProps, 'name'>) {
  const reload = useCommand('reload');
  return (
    <div className={styles['card']} role="alert">
      <p className={styles['title']}>{name} needs the latest version of Redoscope.</p>
      <div className="button-row">
        <Button icon={RotateCcw} onClick={() => void reload.run()}>
          Reload and resume here
        </Button>
      </div>
    </div>
  );
}
