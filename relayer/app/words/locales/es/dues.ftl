## Standing dues

dues-not-set = La tesorería no ha fijado ninguna cuota.
submit-set-dues = Fijar las cuotas
dues-change = Cambiar las cuotas
dues-saved = Las cuotas están fijadas. Se avisará a quienes deban algo.
field-dues-amount = Importe por miembro
hint-dues-amount = Con 0 dejan de cobrarse.
field-dues-every = ¿Con qué frecuencia?
dues-every-month = Cada mes
dues-every-quarter = Cada tres meses
dues-every-year = Cada año
field-dues-from = Primer vencimiento
field-dues-bank = Datos bancarios del grupo
field-dues-who = Quién paga (opcional)
hint-dues-who = Si no, pagan todos los miembros.
dues-voters-only = Solo los miembros con voto
fault-dues-day = El primer día es { $day }, y debe ser una fecha entre los años { $first } y { $last }.
fault-dues-changes = Las cuotas se pueden cambiar como máximo { $limit } veces.
dues-rate-none = No se cobran cuotas desde el { $day }.
dues-set-by = Lo fijó { $name } el { $day }.
dues-you-owe = Debes { $amount }
dues-up-to-date = No debes nada
dues-next = La próxima cuota se cargará el { $day }.
dues-next-invited = El próximo periodo de cuotas empieza el { $day }. Quien se une durante un periodo debe la cuota entera.
dues-pay-to = Paga a
copy-detail = Copiar
col-dues-reference = Referencia
dues-reference-about = Pon esta referencia en cada transferencia para que se te abone. Un pago aparece aquí cuando la tesorería lo ha registrado.
dues-arrears = { $paid } de { $all } miembros están al día. Quedan pendientes { $total }.
table-arrears = Quién va con retraso
dues-compare = Comprobar otro importe o periodo
need-pay-dues = Paga tu cuota
problem-officers-only = Solo pueden verlo quienes tienen un cargo en el grupo.
problem-archive-shows-dues = El archivo muestra quién ha pagado sus cuotas, así que solo puede descargarlo quien tenga un cargo. Para trasladar el grupo, hay que nombrar a alguien para la secretaría.

## Rates

dues-every-week = Cada semana
dues-every-two-weeks = Cada dos semanas
dues-every-four-weeks = Cada cuatro semanas
dues-every-half-year = Cada seis meses
dues-groups-too = También los grupos miembros
hint-dues-from = Si ese día hay un periodo en curso, se abona lo que queda de él. Una fecha pasada corrige los cargos desde entonces, y puede necesitar a un segundo miembro.
dues-per = { $every ->
    [week] a la semana
    [two-weeks] cada dos semanas
    [four-weeks] cada cuatro semanas
    [month] al mes
    [quarter] cada tres meses
    [half-year] cada seis meses
   *[year] al año
    }
dues-rate = Cada miembro paga { $amount } { $every }, desde el { $day }.
dues-rate-voters = Cada miembro con voto paga { $amount } { $every }, desde el { $day }.
dues-rate-groups = Los grupos miembros también.
dues-rate-own = Se aplica una cuota individual de { $amount } { $every } desde el { $day }.
dues-rate-usual = Vuelve a aplicarse la cuota habitual desde el { $day }.
dues-rate-waiting = Este cambio espera a un segundo miembro: { $rate }

## Accounts

page-member-account = Cuenta del miembro
page-member-accounts = Todas las cuentas
table-member-accounts = Miembros y personas invitadas
none-member-accounts = Nadie tiene ese nombre.
table-dues-lines = Cargos y pagos
none-dues-lines = No hay cargos ni pagos.
dues-officers-only = Solo los cargos ven quién debe.
dues-account-hidden = Solo el miembro y los cargos pueden ver esta cuenta. Puedes pedir una corrección, que debe confirmar un segundo miembro.
dues-owes = { $name } debe { $amount }
dues-owes-nothing = { $name } no debe nada
dues-in-advance = Pagado por adelantado: { $amount }.
dues-unconfirmed = Un pago de { $amount } está pendiente de confirmación.
dues-how-to-pay = Cómo pagar
dues-see-account = Ver cargos y pagos
dues-name-former = { $name } (se ha ido)
dues-name-invited = { $name } (con invitación)
dues-name-unknown = Una persona invitada
dues-line-charge = Cuota del { $first } al { $last }
dues-line-changed = Corrección de la cuota del { $first } al { $last }
dues-line-overlap = Abono por el tiempo desde el { $day }, que tiene otra cuota
dues-line-added = { $fund ->
    [capital] Capital aportado antes
   *[dues] Atrasos
    }
dues-line-lowered = Reducción
dues-line-payment = Pago
dues-line-returned = Pago devuelto
dues-line-repaid = Reembolso aprobado por una decisión
dues-line-credited = Abono de un pago del { $day }
dues-line-moved = Retirado del pago del { $day }
dues-line-return-added = Pago devuelto el { $day }
dues-line-return-moved = Corrección del pago devuelto el { $day }
need-pay-group-dues = Gestiona el pago de las cuotas de tu grupo
dues-payment-approved = Tu grupo ya ha aprobado un pago, así que compruébalo antes de volver a pagar. Este aviso seguirá aquí hasta que { $group } anote el importe completo.
update-account-corrected = Se ha corregido tu cuenta
dues-on-leaving = Irte no salda tu cuenta. Las cuotas se siguen debiendo, y el grupo decide cuándo reembolsa el capital social.
update-account-open = Te has ido, y tu cuenta aún tiene saldo
problem-no-such-account = El grupo no tiene esa cuenta.

## Corrections

submit-change-charge = Cambiar o condonar un cargo
submit-change-all-charges = Corregir un periodo para todos
submit-change-balance = Sumar o restar un importe
submit-own-rate = Fijar una cuota individual
submit-usual-rate = Volver a la cuota habitual
submit-opening-arrears = Añadir atrasos
submit-confirm-correction = Confirmar
submit-discard-correction = Descartar
field-correction-reason = Motivo
hint-correction-reason = Lo ven los miembros afectados.
field-dues-period = Periodo
field-charge-amount = El importe correcto
hint-charge-amount = 0 condona el cargo.
field-own-amount = Importe por periodo
hint-own-amount = Con 0, este miembro no paga nada.
field-balance-change = ¿Qué cambia?
balance-change-arrears = El miembro debe más
balance-change-waiver = El miembro debe menos
balance-change-more-capital = El miembro tiene más capital social
balance-change-less-capital = El miembro tiene menos capital social
field-dues-parts = Cuotas, por miembro
hint-dues-parts = Escribe una línea como «Ana Ejemplo: 120» por miembro, o pega dos columnas de una hoja de cálculo.
correction-saved = La corrección está guardada.
correction-discarded = Se ha descartado. Ninguna cuenta ha cambiado.
correction-waits = Contará cuando un segundo miembro lo confirme en Cuotas.
dues-correction-waiting = Una corrección de esta cuenta espera a un segundo miembro.
dues-obligation = { $amount } de cuotas de { $payer } a { $payee }
problem-dues-need-entry = Para añadir un pago de cuotas, anótalo como ingreso. Para reducir las cuotas, corrige la cuenta del miembro.
correction-by = Una corrección de { $name } necesita a un segundo miembro
correction-prepared = Algunos meses se cobraron dos veces
correction-a-member = Un miembro
correction-everybody = Todos
correction-add = { $name }: añadir { $amount } de { $fund ->
    [capital] capital social
   *[dues] atrasos
    }.
correction-lower = { $name }: restar { $amount } { $fund ->
    [capital] del capital social
   *[dues] de la deuda
    }.
correction-debt-rises = La deuda sube { $amount } para { $names }.
correction-debt-falls = La deuda baja { $amount } para { $names }.
correction-debt-stays = Hoy no cambia la deuda de nadie.
correction-others = { $count ->
    [one] { $count } miembro más
   *[other] { $count } miembros más
    }
correction-charge = El cargo del periodo desde el { $day } pasa a ser de { $amount }.
correction-overlap = El periodo desde el { $first } se abona a partir del { $day }, cuando empezó otra cuota.
correction-credit = Un pago de { $amount } cuenta como { $before }. Contará como { $after }.
correction-return = Un pago devuelto de { $amount } cuenta como { $before }. Contará como { $after }.
need-confirm-correction = Revisa una corrección de las cuentas de los miembros
dues-count-corrections = { $count ->
    [one] { $count } corrección
   *[other] { $count } correcciones
    }
update-correction-discarded = Tu corrección de una cuenta no se ha aplicado
problem-accounts-changed = Las cuentas acaban de cambiar. Comprueba si tu corrección aún hace falta, y envíala de nuevo.
problem-correction-needs-another = Otro miembro debe confirmar esta corrección.
fault-corrections-waiting = Hay { $limit } correcciones en espera, que es el límite. Pide que confirmen algunas, o descártalas.
fault-no-charge = Ningún cargo empieza el { $day }.
fault-account-row = Escribe un nombre, dos puntos y un importe.
fault-account-unknown = Ningún miembro ni persona invitada se llama { $name }.
fault-account-namesakes = Varias cuentas coinciden con { $name }. Escribe uno de sus números: { $numbers }.

## Crediting payments

page-member-payments = Pagos recibidos
page-member-payment = Dividir o mover un pago
page-payments-to-review = ¿De quién son estos pagos?
need-review-payments = Indica de quién son estos pagos
dues-count-payments = { $count ->
    [one] { $count } pago necesita respuesta
   *[other] { $count } pagos necesitan respuesta
    }
dues-no-payments = No hay pagos de este tipo.
dues-older-payments = Pagos anteriores
dues-part = { $amount } de { $fund ->
    [capital] capital social
   *[dues] cuotas
    } de { $name }
dues-part-none = cuota de nadie
dues-count-as = Contar como { $parts }
dues-accept-all = Elegir la primera respuesta para todos
dues-ask-whose = No tiene referencia. ¿Es la cuota de alguien?
dues-ask-references = Tiene varias referencias. ¿Cómo se reparte?
dues-ask-returned = ¿Es un pago devuelto? En ese caso, el miembro vuelve a deberlo.
dues-ask-early = Se pagó antes de que empezaran las cuotas. ¿Cuenta para ellas?
dues-ask-name-alone = Se abonó solo por el nombre. ¿Es de verdad una cuota?
dues-split-about = Indica de quién es el pago. Lo que sobre no se abona a nadie. El saldo del grupo no cambia.
submit-split-payment = Guardar
dues-charge-hidden = Solo los cargos ven los detalles
statement-credit-to = Abonar a { $name }
statement-returned-to = puede ser un pago devuelto de { $name }
fault-parts-total = Las partes suman { $total }, pero el pago es solo de { $amount }.
problem-no-such-payment = Los libros no tienen ese pago. Puede que se haya anulado.

## Share capital

page-capital = Capital social
col-capital = Capital social
table-capital = Registro de aportaciones
table-capital-lines = Capital social
capital-held = El capital social es de { $amount }.
capital-about = El grupo puede gastar su capital social, y decide cuándo lo reembolsa.
capital-how = Cuando un miembro pague una aportación, registra el dinero como ingreso. Después cambia ese pago a capital social.
capital-officers-only = Solo los cargos ven las aportaciones de los demás.
field-capital-parts = Capital social, por miembro
hint-capital-parts = Escribe una línea como «Ana Ejemplo: 500» por miembro. Esto no mueve dinero.
submit-opening-capital = Añadir aportaciones pagadas antes
submit-repay-capital = Proponer el reembolso de capital social
submit-repay-dues = Proponer el reembolso del exceso
capital-title-repay = Reembolsar capital social
dues-title-repay = Reembolsar cuotas pagadas de más
fault-capital-negative = { $member } tiene menos de { $amount } de capital social.
fault-repayment-limit = El importe es de { $amount }, y quedan como mucho { $limit } por reembolsar, contando las propuestas abiertas.
problem-repayment-needs-decision = Solo una decisión puede reembolsar capital social o cambiar un reembolso.
stakes-switch = Dinero propio de los miembros
stakes-switch-about = Los miembros también pueden poner dinero que sigue siendo suyo. El grupo solo puede gastar lo que comprometan, y pueden retirar el resto en cualquier momento.
submit-stakes-on = Activarlo
submit-stakes-off = Desactivarlo
