import { RotateCcw } from 'lucide-react';
import type { PropsWithChildren } from 'react';
import { ErrorBoundary, type FallbackProps } from 'react-error-boundary';
import { Button } from './button.tsx';
import { errorMessage } from './error-message.ts';
import { useAppState, useCommand, usePage } from './hooks/page.ts';
import styles from './region-boundary.module.css';

interface Region {
  readonly name: string;
}

/** Contains a render error to one region, so that the rest of the page keeps working. */
export const RegionErrorBoundary = ({ name, children }: PropsWithChildren<Region>) => (
  <ErrorBoundary fallbackRender={(props) => <ErrorCard name={name} {...props} />}>
    {children}
  </ErrorBoundary>
);

export function ErrorCard({ name, error, resetErrorBoundary }: FallbackProps & Region) {
  const { director } = usePage();
  const reload = useCommand('reload');
  // A newer build has replaced the code that the region needs to load.
  const hasUpdate = useAppState((state) => state.updateAvailable);
  const stepBack = (): void => {
    director.step('event', -1);
    resetErrorBoundary();
  };
  if (hasUpdate)
    return (
      <div className={styles['card']} role="alert">
        <b>{name} needs the latest version of Redoscope.</b>
        <Button icon={RotateCcw} onClick={() => void reload.run()}>
          Reload and resume here
        </Button>
      </div>
    );
  return (
    <div className={styles['card']} role="alert">
      <b>{name} could not be displayed. This is a bug in Redoscope.</b>
      <code>{errorMessage(error)}</code>
      <div className="button-row">
        <Button icon={RotateCcw} onClick={resetErrorBoundary}>
          Try again
        </Button>
        <Button onClick={stepBack}>Step back</Button>
      </div>
    </div>
  );
}
