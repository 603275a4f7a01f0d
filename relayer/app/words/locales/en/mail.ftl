## Subjects. They never have an amount, or say that somebody owes money.

mail-subject-vote = { $group }: vote on { $title }
mail-subject-closing = { $group }: last chance to vote on { $title }
mail-subject-summary = News from your groups, { $day }
mail-subject-task = a task for you
mail-subject-stake = check a member's contribution
mail-subject-bank-account = check a change of bank account
mail-subject-account = your membership account
subject-pay-dues = your membership account
subject-pay-group-dues = your group's membership account
subject-pay-share = your group's share in a venture
subject-confirm-settlement = confirm a treasurer's record

## The text of an email

mail-money-news = { $group }: there is news about money
mail-payee = Payee: { $name }
mail-due-from = Due from: { $day }
mail-deadline = Deadline: { $at }
mail-review = This goes ahead unless your group stops it. If you agree, you don't need to do anything.
mail-overdue = Still to do: { $task }
mail-offer = Do you want emails about { $group } too?
mail-key-gone = Emails about { $group } have stopped, because your sign-in method changed. To start them again, sign in and enter your address.
mail-proposal = proposal { $number }
mail-footer = Other news comes in one summary a day. Change your emails:
mail-footer-daily = Change your emails:
mail-footer-brief = Your emails leave out amounts and payees. You can change that:

## Settings

field-mail-details = Amounts and payees
hint-mail-details = Anybody who can read your email would see them.
mail-details-on = Include them in emails
mail-details-off = Leave them out
mail-save = Save
mail-saved = Your email settings are saved.
mail-new-address = If you enter a new address, we send it a confirmation link. Emails go to your current address until you open that link.
mail-changing = We sent a confirmation link to { $address }. Open it to switch to that address. To cancel the change, save your settings with your current address.
mail-offered = You get no email about { $groups }, so you could miss a vote.
mail-proposed-by = Proposed by { $name }.
submit-decline-mail = Keep it that way
notice-own-partner = This covers only { $groups }. Each partner's secretary sees that partner's members.
