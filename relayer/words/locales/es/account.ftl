## Signing in, signing, receipts and the account page

