// Applies the saved theme and palette before the first paint, so that the default colors never
// flash.
try {
  const { theme, palette } = JSON.parse(localStorage.getItem('redoscope:settings') ?? '{}');
  // An embedded run takes its theme from the URL instead of the saved settings.
  const selectedTheme = /[#&]embed=/.test(location.hash)
    ? /&theme=(\w+)/.exec(location.hash)?.[1]
    : theme;
  if (selectedTheme === 'light' || selectedTheme === 'dark')
    document.documentElement.dataset['theme'] = selectedTheme;
  if (typeof palette === 'string') document.documentElement.dataset['palette'] = palette;
} catch {
  // Storage may be blocked or corrupt. The system theme applies in that case.
}

// This check is here because a browser that fails it may not be able to parse the app's modules.
if (!('showPopover' in HTMLElement.prototype))
  addEventListener('DOMContentLoaded', () => {
    const notice = document.createElement('button');
    notice.textContent =
      'Parts of Redoscope will not work in this browser. It needs Chrome or Edge 114, Firefox 125, Safari 17 or newer. Dismiss';
    notice.style.cssText =
      'position:fixed;top:0;left:0;z-index:9999;width:100%;padding:12px;background:#fff3cd;color:#000';
    notice.onclick = () => notice.remove();
    document.body.prepend(notice);
  });
