import { type ChangeEvent, useState } from 'react';

/**
 * A field of a number, which shows what is typed until it is left: "0." is on its way to "0.5", and would be
 * taken for 0 and written so.
 */
export function useDraftInput(formatted: string, onText: (text: string) => void) {
  const [text, setText] = useState<string | null>(null);
  return {
    value: text ?? formatted,
    onChange: ({ target }: ChangeEvent<HTMLInputElement>): void => {
      setText(target.value);
      onText(target.value);
    },
    onBlur: (): void => setText(null),
  };
}
