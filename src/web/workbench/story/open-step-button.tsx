import { Play } from 'lucide-react';
import type { StoryStepRef } from '../../../lessons/steps/step-ref.ts';
import { usePage } from '../hooks/page.ts';
import { Button } from '../kit/button.tsx';

interface OpenStepButtonProps {
  readonly location: StoryStepRef;
  /** What is seen, for whoever hears one button after another; it begins with what stands on the button. */
  readonly label?: string;
  readonly children: string;
}

/** Opens a step of the story where it begins. */
export function OpenStepButton({ location, label, children }: OpenStepButtonProps) {
  const { story } = usePage();
  return (
    <Button icon={Play} aria-label={label} onClick={() => void story.open(location)}>
      {children}
    </Button>
  );
}
