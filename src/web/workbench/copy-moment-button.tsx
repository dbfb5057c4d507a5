import { Link } from 'lucide-react';
import type { PropsWithChildren } from 'react';
import type { Position } from '../../sim/engine/time.ts';
import { Button } from '../kit/button.tsx';
import { useCommand, usePage } from '../kit/hooks/page.ts';

/** Goes to a position, and copies the link to it. */
export function CopyMomentButton({ at, children }: PropsWithChildren<{ readonly at: Position }>) {
  const { director } = usePage();
  const copyLink = useCommand('copy-link');
  const copy = (): void => {
    director.seek(at);
    void copyLink.run();
  };
  return (
    <Button icon={Link} onClick={copy}>
      {children}
    </Button>
  );
}
