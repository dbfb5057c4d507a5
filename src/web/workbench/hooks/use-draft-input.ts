import { type ChangeEvent, useState } from 'react';

/**
 * Returns props for a numeric input that shows the raw text until it loses focus. Otherwise "0.",
 * typed on the way to "0.5", would be reformatted as "0".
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
