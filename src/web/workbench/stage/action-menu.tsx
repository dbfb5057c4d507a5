import { DropdownMenu } from 'radix-ui';
import { type CSSProperties, useState } from 'react';
import type { EntityRef } from '../../../app/store/app-store.ts';
import { usePage } from '../../kit/hooks/page.ts';
import { ActionMenuContent } from '../inspector/action-menu-content.tsx';

/** The menu's maximum width, plus its margin. */
const MENU_SPACE_PX = 328;

/** Returns the entity's button over the diagram, if it has one. */
const findAnchorElement = ({ id }: EntityRef): HTMLElement | null =>
  document.querySelector<HTMLElement>(`[data-target="${CSS.escape(id)}"]`);

/** Places the menu's invisible trigger over its anchor, or else in the middle of the window. */
function triggerStyle(anchorBox: DOMRect | undefined): CSSProperties {
  const { left, right, top, width, height } =
    anchorBox ?? new DOMRect(innerWidth / 2, innerHeight / 2);
  // If neither side of the anchor has room, the menu starts at the window's edge and covers it.
  const hasRoom = Math.max(left, innerWidth - right) >= MENU_SPACE_PX;
  return {
    position: 'fixed',
    insetInlineStart: hasRoom ? left : 8,
    insetBlockStart: top,
    inlineSize: hasRoom ? width : 0,
    blockSize: height,
    pointerEvents: 'none',
  };
}

/** A menu of the actions available for an entity, positioned next to that entity. */
export function ActionMenuPopup({ subject }: { readonly subject: EntityRef }) {
  const { store } = usePage();
  const [anchor] = useState(() => {
    const element = findAnchorElement(subject);
    // On a page that scrolls, the anchor may be outside the window, and the menu would be too.
    element?.scrollIntoView({ block: 'nearest' });
    return element;
  });
  return (
    <DropdownMenu.Root
      open
      modal={false}
      onOpenChange={(open) => {
        if (!open) store.getState().openMenu(null);
      }}
    >
      <DropdownMenu.Trigger asChild>
        <span aria-hidden="true" style={triggerStyle(anchor?.getBoundingClientRect())} />
      </DropdownMenu.Trigger>
      <ActionMenuContent
        subject={subject}
        side="right"
        align="start"
        onCloseAutoFocus={(event) => {
          event.preventDefault();
          anchor?.focus();
        }}
      />
    </DropdownMenu.Root>
  );
}
