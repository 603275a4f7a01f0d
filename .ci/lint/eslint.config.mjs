import js from '@eslint/js';
import globals from 'globals';

export default [
  js.configs.recommended,
  { files: ['**/assets/**'], languageOptions: { globals: globals.browser } },
  { ignores: ['**/assets/**'], languageOptions: { globals: globals.node } },
  // Browser tests run in Node.js and pass functions to the page.
  { files: ['tests/browser/**'], languageOptions: { globals: globals.browser } },
];
