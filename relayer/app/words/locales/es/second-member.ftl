## Payments that another site reports

to-check = Por comprobar
to-check-about = Otro sitio comunica estos pagos. Comprueba cada uno con los grupos socios. Cuando lo confirmen dos miembros, la tesorería podrá pagarlo.
check-heading = { $venture } nos pide pagar { $amount } a { $payee }
check-why-refund = Es una devolución a un antiguo socio, así que nuestro grupo no ha votado el importe.
check-why-handover = Es el traspaso del dinero común al siguiente titular de la cuenta, así que nuestro grupo no ha votado el importe.
check-why-no-vote = En este sitio no consta un Sí de nuestro grupo a este pago. Puede que quedáramos en minoría o que no votáramos a tiempo.
check-why-own-share = Según las condiciones, nuestro grupo es el titular de la cuenta, así que nuestra aportación se quedaría en nuestra cuenta bancaria. El otro sitio indica ahora otro titular. Comprueba que los socios lo han acordado.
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

## Bank accounts

page-bank-account = Cuenta bancaria del grupo
group-account-about = Los miembros y otros grupos ven esta cuenta cuando deben dinero al grupo.
group-account-rule = Un cambio necesita la firma de dos miembros y después espera { $time }. Se avisa a todos los miembros. Si un miembro con voto se opone, el grupo lo vota.
group-account-none = El grupo aún no tiene cuenta bancaria aquí. La tesorería puede indicarla.
group-account-current = Cuenta actual
group-account-next = Cuenta solicitada
group-account-change = Cambiar la cuenta
group-account-entered-by = Indicada por { $name }.
group-account-imported = Procede del archivo del grupo.
group-account-approved-by = Aprobada por { $names }.
group-account-applies = Entra en vigor el { $day }.
group-account-needs-two = Entra en vigor { $time } después de que la firmen dos miembros.
group-account-needs-vote = Solo entra en vigor si el grupo vota a favor. Su código en la propuesta es { $code }.
group-account-dues-only = Sin confirmar. Hasta que la firme un segundo miembro, esta cuenta solo se muestra para las cuotas.
group-account-unconfirmed = Esta cuenta está sin confirmar: aún no la ha firmado un segundo miembro.
group-account-requested = Se ha solicitado otra cuenta bancaria, pero aún no está en vigor.
group-account-changing = Esta cuenta bancaria se sustituirá el { $day }.
group-account-changed = Esta cuenta bancaria es nueva desde el { $day }. Compruébala con la tesorería del grupo antes de usarla por primera vez.
group-account-unknown = Este sitio no tiene una cuenta bancaria confirmada de { $group }. Pide los datos a su tesorería.
group-account-pay-in = Transfiere el dinero a { $details }, con tu nombre como referencia.
group-account-signing = Firma solo si has comprobado que esta cuenta es del grupo, por ejemplo en un extracto bancario.
# A vote is recognised by this title, so never reword it.
hint-dues-bank = Debe firmarlos un segundo miembro. Un cambio posterior espera además al menos 7 días.
submit-enter-account = Continuar
submit-sign-account = Revisar y firmar
submit-object-to-account = Oponerse
submit-propose-account = Someter a votación
submit-apply-account = Aplicar la decisión
submit-withdraw-account = Retirar la solicitud
need-sign-account = Comprueba y firma la cuenta bancaria del grupo
need-settle-account = Retira la cuenta bancaria en disputa o sométela a votación
need-apply-account = Aplica la decisión sobre la cuenta bancaria del grupo
update-account-set = Se ha indicado la cuenta bancaria del grupo
update-account-requested = { $name } ha pedido cambiar la cuenta bancaria del grupo
update-account-objected = { $name } se ha opuesto a una cuenta bancaria para el grupo
update-account-changing = La cuenta bancaria del grupo cambia el { $day }. Comprueba que la nueva es correcta
update-account-changed = La cuenta bancaria del grupo ha cambiado
problem-account-held-elsewhere = Este grupo no tiene cuenta bancaria propia aquí. Abre el grupo que guarda su dinero.
problem-same-bank-account = Esta ya es la cuenta bancaria del grupo.
problem-bank-account-changing = Hay otro cambio de la cuenta bancaria del grupo en espera. Antes hay que retirarlo.
problem-bank-account-step = Ahora no puedes dar este paso con esta cuenta bancaria. Su página indica qué está pendiente.
request-about-repay-elsewhere = El titular de la cuenta está en otro sitio, así que tu nombre y tus datos bancarios guardados se envían con esta solicitud a los sitios de los socios.
request-about-member-elsewhere = Los miembros de todos los socios verán el nombre de quien cobra. El titular de la cuenta está en otro sitio y solo recibe los datos bancarios de un miembro si ese miembro hace la solicitud.
bank-details-needed-now = Añade tus datos bancarios antes de hacer esta solicitud. Los que añadas después no llegarán a la tesorería del otro sitio.
