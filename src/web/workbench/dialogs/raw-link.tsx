import { useApp } from '../hooks/page.ts';
import { Button } from '../kit/button.tsx';
import { Dialog } from '../kit/dialog.tsx';
import { CopyText, useCopying } from './share/copying.tsx';

/** A link that could not be opened, as it came. */
export function RawLinkDialog() {
  const problem = useApp((state) => state.linkProblem);
  const copying = useCopying();
  const raw = problem?.raw ?? '';
  return (
    <Dialog title="Raw link data">
      <p>{problem?.message}</p>
      <CopyText label="Link" value={raw} {...copying} />
      <div>
        <Button kind="primary" autoFocus onClick={() => void copying.copy(raw)}>
          {copying.copied?.done ? 'Copied' : 'Copy'}
        </Button>
      </div>
    </Dialog>
  );
}
