import type { LucideIcon } from 'lucide-react';
import { type ComponentProps, memo } from 'react';
import styles from './button.module.css';
import { classNames } from './class-names.ts';
import { formatShortcut } from './key-press.ts';

interface ButtonProps extends Omit<ComponentProps<'button'>, 'type'> {
  readonly kind?: 'plain' | 'primary' | 'danger' | 'quiet';
  readonly icon?: LucideIcon;
  /** A keyboard hint shown after the label. It is not part of the accessible name. */
  readonly shortcut?: string | undefined;
  readonly isSubmit?: boolean;
}

/** Memoized so that the icon is not re-rendered with its button on every step of the run. */
const MemoizedIcon = memo(function ButtonIcon({ icon: Icon }: { readonly icon: LucideIcon }) {
  return <Icon className="icon" aria-hidden="true" />;
});

export function Button(props: ButtonProps) {
  const { kind = 'plain', icon, shortcut, isSubmit, className, children, ...rest } = props;
  return (
    <button
      {...rest}
      type={isSubmit ? 'submit' : 'button'}
      className={classNames(styles['button'], styles[kind], className)}
    >
      {icon ? <MemoizedIcon icon={icon} /> : null}
      <span>{children}</span>
      {shortcut ? (
        <span
          className={styles['keys']}
          data-shortcut={formatShortcut(shortcut)}
          aria-hidden="true"
        />
      ) : null}
    </button>
  );
}

interface IconButtonProps extends Omit<ButtonProps, 'isSubmit' | 'children'> {
  readonly label: string;
  readonly icon: LucideIcon;
}

/** An icon-only button. `label` is its accessible name and its tooltip. */
export function IconButton(props: IconButtonProps) {
  const { label, icon, kind = 'quiet', shortcut, className, ...rest } = props;
  return (
    <button
      {...rest}
      type="button"
      aria-label={label}
      title={shortcut ? `${label} (${formatShortcut(shortcut)})` : label}
      className={classNames(styles['button'], styles['only-icon'], styles[kind], className)}
    >
      <MemoizedIcon icon={icon} />
    </button>
  );
}
