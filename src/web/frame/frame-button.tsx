import type { ComponentProps } from 'react';
import { buttonClass } from './button-class.ts';

interface FrameButtonProps extends ComponentProps<'button'> {
  readonly kind?: Parameters<typeof buttonClass>[0];
}

/** A button in the frame's style, which is larger than the tools'. */
export const FrameButton = ({ kind = 'line', className, ...rest }: FrameButtonProps) => (
  <button type="button" className={buttonClass(kind, className)} {...rest} />
);
