import { Button } from '../../../kit/button.tsx';
import { useCommand } from '../../../kit/hooks/page.ts';
import { ButtonGroup } from './panel.tsx';

/** Zoom controls for users who have neither a mouse wheel nor a keyboard. */
export function ZoomButtons() {
  const commands = [useCommand('zoom-in'), useCommand('zoom-out'), useCommand('zoom-fit')];
  return (
    <ButtonGroup name="Zoom">
      {commands.map((command) => (
        <Button key={command.id} data-counts-presses onClick={() => void command.run()}>
          {command.title()}
        </Button>
      ))}
    </ButtonGroup>
  );
}
