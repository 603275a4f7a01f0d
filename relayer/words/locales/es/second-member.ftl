## Payments that another site reports

to-check = Por comprobar
to-check-about = Otro sitio comunica estos pagos. Comprueba cada uno con los grupos socios. Cuando lo confirmen dos miembros, la tesorería podrá pagarlo.
check-heading = { $venture } nos pide pagar { $amount } a { $payee }
check-why-refund = Es una devolución a un antiguo socio, así que nuestro grupo no ha votado el importe.
check-why-handover = Es el traspaso del dinero común al siguiente titular de la cuenta, así que nuestro grupo no ha votado el importe.
check-why-no-vote = En este sitio no consta un Sí de nuestro grupo a este pago. Puede que quedáramos en minoría o que no votáramos a tiempo.
check-why-repeat = El voto de nuestro grupo ya se ha usado para el mismo beneficiario e importe. Revisa la cuenta bancaria para no pagar dos veces.
check-why-not-holder = En este sitio no consta que nuestro grupo sea el titular de la cuenta.
check-why-disguised = El otro sitio describe a este beneficiario como un grupo y también como otra persona. Los datos bancarios pueden ser falsos.
check-figure = Hemos anotado { $recorded } para { $venture } y hemos pagado { $paid }.
check-above = Este pago supera lo que queda. Comprueba que el dinero común de la cuenta bancaria lo cubre.
check-confirmed-by = Confirmado por { $names }. Falta que lo confirme un segundo miembro.
check-objected-by = Objeción de { $names }.
check-agreed-at = Si el otro miembro no se opone, se dará por confirmado el { $day }.
submit-confirm-payment = Confirmar
submit-object-to-payment = Oponerse
need-check-payment = Comprueba un pago conjunto
update-payment-confirmed = Un pago de { $amount } de { $venture } ha sido confirmado por { $names }
