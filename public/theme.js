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
