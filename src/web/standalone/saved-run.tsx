import { useContext, useLayoutEffect } from 'react';
import type { DisplayItem } from '../../graphics/scene/drawing/display-list.ts';
import { OpenInAppLink } from '../embed/embed-chrome.tsx';
import { LinkNotices } from '../embed/link-notices.tsx';
import { BareHeader } from '../frame/header.tsx';
import { SandboxHostContext } from '../sandbox/picture/sandbox-picture.tsx';
import { SandboxBody } from '../sandbox/sandbox.tsx';
import { SandboxFrame, usePlace } from '../sandbox/sandbox-frame.tsx';
import { MaplessGroupPicker } from '../sandbox/volume/group-picker.tsx';

interface SavedRunProps {
  /** Null if the page cannot lead to the app. */
  readonly getLink: (() => string) | null;
  setDisplayList(read: () => readonly DisplayItem[]): void;
}

function DisplayList({ setDisplayList }: Pick<SavedRunProps, 'setDisplayList'>): null {
  const host = useContext(SandboxHostContext);
  useLayoutEffect(() => setDisplayList(() => host?.displayList() ?? []), [host, setDisplayList]);
  return null;
}

export function SavedRun({ getLink, setDisplayList }: SavedRunProps) {
  const place = usePlace();
  return (
    <SandboxFrame>
      <BareHeader place={place}>
        {getLink && <OpenInAppLink getLink={getLink} />}
        <LinkNotices />
        <MaplessGroupPicker />
      </BareHeader>
      <SandboxBody place={place}>
        <DisplayList setDisplayList={setDisplayList} />
      </SandboxBody>
    </SandboxFrame>
  );
}
