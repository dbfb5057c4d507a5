import { Play } from 'lucide-react';
import type { StoryStepRef } from '../../../lessons/steps/step-ref.ts';
import { Button } from '../../kit/button.tsx';
import { usePage } from '../../kit/hooks/page.ts';

interface OpenStepButtonProps {
  readonly location: StoryStepRef;
  /**
   * An accessible name that distinguishes this button from similar ones. It starts with the visible
   * text.
   */
  readonly label?: string;
  readonly children: string;
}

/** A button that opens a story step from its beginning. */
export function OpenStepButton({ location, label, children }: OpenStepButtonProps) {
  const { story } = usePage();
  return (
    <Button icon={Play} aria-label={label} onClick={() => void story.open(location)}>
      {children}
    </Button>
  );
}
