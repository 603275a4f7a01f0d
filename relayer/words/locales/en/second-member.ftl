## Payments that another site reports

to-check = To check
to-check-about = Another site reports these payments. Check each one with your partners. Once two members have confirmed it, the treasurer can pay it.
check-heading = { $venture } asks us to pay { $amount } to { $payee }
check-why-refund = This is a refund to a former partner, so our group hasn't voted on the amount.
check-why-handover = This hands the joint money to the next account holder, so our group hasn't voted on the amount.
check-why-no-vote = This site has no Yes from our group for this payment. We may have been outvoted, or not have voted in time.
check-why-repeat = Our group's vote has already been used for the same payee and amount. Look at the bank account, so that we don't pay twice.
check-why-not-holder = This site has no record that our group became the account holder.
check-why-disguised = The other site describes this payee both as a group and as somebody else. The bank details may be false.
check-figure = We have recorded { $recorded } for { $venture }, and paid out { $paid }.
check-above = This payment is more than the rest. Check that the joint money in the bank account covers it.
check-confirmed-by = Confirmed by { $names }. A second member must confirm it too.
check-objected-by = Objection from { $names }.
check-agreed-at = Unless the other member objects, it counts as confirmed on { $day }.
submit-confirm-payment = Confirm
submit-object-to-payment = Object
need-check-payment = Check a joint payment
update-payment-confirmed = A payment of { $amount } for { $venture } was confirmed by { $names }
