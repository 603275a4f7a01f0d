## Switching on shared resources

page-sharing = Compartir recursos
submit-start-sharing = Someter a votación
sharing-ask-to-vote = Pedir a { $group } que vote
sharing-off = { $group } puede prestar y pedir prestadas furgonetas, salas y herramientas. Basta una votación.
sharing-voting = { $group } está votando si participa.
sharing-on = { $group } presta y pide prestado a sus socios.
sharing-what = Prestad y pedid prestadas furgonetas, salas y herramientas, y pedíos ayuda. { $group } solo paga un coste después de su propia votación, o dentro del límite que fije.
sharing-who-sees = Solo los socios de sus proyectos conjuntos ven lo que ofrece { $group }, y solo si también participan. El grupo propietario ve el nombre de quien reserva.
sharing-steward = Tú ofrecerás los recursos de { $group } y confirmarás las entregas. El grupo puede nombrar a otras personas más adelante.
sharing-ask-your-group = Pide a tu grupo que comparta recursos
sharing-partner-started = { $group } quiere compartir recursos con tu grupo
problem-sharing-not-here = Tu grupo no puede compartir recursos aquí. Debe ser socio directo de un proyecto conjunto cuyos recursos compartidos gestione este sitio.
problem-sharing-no-currency = Los recursos compartidos tienen precios en una moneda. Tu grupo no lleva libros de cuentas, y las monedas digitales de este sitio no equivalen a ninguna.
problem-sharing-no-partners = Los recursos compartidos son para los socios de un proyecto conjunto, y ninguno de tus grupos lo es.

## Finding a shared resource

share-search = ¿Qué necesitas?
share-categories = Categorías
share-all-categories = Todo
share-other-type = Otros
share-more-filters = Más filtros
share-clear-search = Borrar la búsqueda
share-no-resources = Nadie ha ofrecido nada todavía.
share-free-now = Disponible ahora
share-free-at = Disponible: { $time }
share-not-free = No disponible próximamente
share-guest = Solo los miembros pueden reservar. Pide a una persona responsable de tu cooperativa que te haga miembro.
share-needs-you = Pendiente de ti
share-see-all = Ver todo
share-your-bookings = Tus reservas
share-all-bookings = Todas las reservas
share-help-title = ¿No encuentras lo que necesitas?
share-help-text = Pide a las demás cooperativas una mano, una herramienta o algo de dinero.
share-todo-open = Abrir
share-todo-accept-help = Os han ofrecido ayuda
share-todo-offer-help = ¿Puedes ayudar?
share-todo-vote = Abre la votación de tu cooperativa
share-todo-pay = Somete el pago a votación
share-todo-dispute = Resuelve una disputa
share-todo-booking = Confirma la reserva
share-todo-hand-over = Confirma la entrega
share-todo-return = Confirma la devolución
share-todo-exchange = Confirma el siguiente paso
share-todo-work = Confirma este trabajo

## A resource's calendar

share-period = { $start } – { $end }
share-choose-start = Elige la hora de inicio.
share-skip-calendar = Saltar el calendario
share-all-hours = Ver las 24 horas
share-closed-week = Cerrado esta semana.
share-hour-bookable = Disponible
share-hour-chosen = Tu selección
share-hour-free = Libre, pero no puedes reservarlo
share-hour-own = Tuyo
share-hour-taken = Ocupado
share-hour-closed = No disponible

## Booking

share-book-title = Tu reserva
share-no-time = No hay horas libres esta semana. Prueba otra semana o apúntate a la lista de espera en Más opciones.
share-length = Duración
share-limit = Puedes reservar hasta { $limit } sin votación, fianza incluida.
share-series = { $count } × { $length }
share-covered = Incluido en vuestro intercambio
share-requirements = Al reservar, confirmas que cumples estos requisitos:
share-charged = { $name } paga { $amount }.
share-owner-sees-name = { $name } verá tu nombre.
share-owner-pays-nothing = { $name } es la propietaria y no paga nada.
share-will-wait = Entrarás en la lista de espera.
share-will-hold = El horario se guarda hasta un día, a la espera de que confirmes.
share-will-confirm = La reserva necesita la confirmación de { $names }.
share-deposit = Se pueden cobrar daños hasta { $amount }.
share-cancel-free = Cancelación gratuita.
share-cancel-until = Cancelación gratuita hasta: { $time }. Después, cancelar cuesta el { $percent } %.
share-cancel-fee = Cancelar cuesta el { $percent } %.
share-cancel-for-fee = Cancelar con un coste de { $amount }
submit-update-price = Actualizar el precio

## Bookings and other agreements

share-booked = Reserva confirmada
share-held = Falta la confirmación de { $names }
share-waiting = En lista de espera
share-add-to-calendar = Añadir al calendario
share-contact = Contacto
share-ask-for = Pregunta por
share-where = Ubicación
share-history = Historial
share-next-step = Siguiente paso
share-pays = Paga { $amount }
share-payment = { $amount } de { $from } a { $to }
share-cost-and-more = { $title }, y { $count } más
share-pay-together = Someter { $count } costes a una sola votación: { $amount } para { $to }
share-being-paid = en proceso de pago
share-transfer-awaited = { $from } ha aprobado { $amount }. Estará pagado cuando { $to } confirme la transferencia.
share-open-books = Abrir los libros
share-days-lost = Estos días se han reservado para otra persona. Retira este intercambio y propón otros días.
share-verify = Verificar: hashes y pruebas
share-search-list = Buscar por nombre
share-no-match = Nada coincide con tu búsqueda.
share-new-mutual_aid = Nueva petición
share-new-labor = Nuevo registro
share-new-investment = Nueva inversión

## Money

money-request = Solicitar un pago
money-add = Añadir dinero
money-available = Disponible para gastar
money-unpaid-about = El saldo ya lo descuenta.
money-other-balances = Otros saldos
money-pending = Pendientes de aprobación o de pago
money-budgets = Presupuestos
money-left = Quedan { $left } de { $whole }
money-left-until = Quedan { $left } de { $whole }. Fin: { $day }
money-ledger = Movimientos
money-search = Buscar por nombre, motivo o importe
money-no-payments = Todavía no ha entrado ni salido dinero.
money-outside = Cuenta externa
money-unknown = Cuenta desconocida
money-balance-after = Saldo { $amount }
money-verify = Verificar: direcciones, bloques y hashes

## Roles

roles-add = Proponer un cargo
roles-change = Cambiar este cargo
roles-none = Este grupo aún no tiene cargos. Un cargo, como la tesorería, da una tarea a un miembro y puede incluir un presupuesto.
roles-vacancies = { $count ->
        [one] 1 vacante
       *[other] { $count } vacantes
    }
roles-since = Desde: { $day }
roles-until = Hasta: { $day }
roles-left = Quedan { $amount } por gastar
roles-nominated = Candidatura
roles-nominated-by = Propuesta de { $name }. Plazo para objetar: { $time }.
roles-objection = Objeción de { $name }
roles-rules = Cómo funciona este cargo
turn-waits = Los turnos empezarán cuando se unan más miembros
turn-has-come = Te toca ocupar el cargo de { $role }
turn-begins = Tu turno en el cargo de { $role } empieza el { $at }, después de { $name }
term-ends = { $places ->
        [one] { $name } ocupa el cargo de { $role } hasta el { $at }. Después quedará vacante, salvo que el grupo lo cubra
       *[other] El mandato de { $name } ({ $role }) termina el { $at }. Después su plaza quedará vacante, salvo que el grupo la cubra
    }
term-ends-next = { $places ->
        [one] { $name } ocupa el cargo de { $role } hasta el { $at }. Después le toca a { $next }
       *[other] El mandato de { $name } ({ $role }) termina el { $at }. Después le toca a { $next }
    }
term-vacant = { $places ->
        [one] { $name } ya no ocupa el cargo de { $role }, que está vacante
       *[other] { $name } ha dejado su cargo ({ $role }), y su plaza está vacante
    }
term-vacant-next = { $places ->
        [one] { $name } ya no ocupa el cargo de { $role }, que está vacante. { $next } aún no ha tomado el relevo
       *[other] { $name } ha dejado su cargo ({ $role }), y su plaza está vacante. { $next } aún no ha tomado el relevo
    }

## Oversight

oversight-nothing-open = Ahora no hay nada que revisar.
oversight-past = Revisiones anteriores
oversight-until = Fin de la revisión: { $time }
oversight-answered = Respondida
oversight-unanswered = Sin respuesta
oversight-concerns = { $count ->
        [0] sin inquietudes
        [one] 1 inquietud
       *[other] { $count } inquietudes
    }
fault-hours-need-days = Elige los días en que se aplica este horario.
share-acting-for = Actúas en nombre de { $name }.

## Sharing as part of a venture's terms, and the limit for paying

sharing-tick = Compartir recursos
sharing-tick-about = Para prestarse furgonetas, salas y herramientas. La votación de cada grupo para unirse también lo incluye.
sharing-limit = Máximo que puede costar una reserva sin votación ({ $currency })
sharing-tick-paying = Cada tesorería también puede pagar hasta este importe cada 30 días sin votación
sharing-terms-no-limit = Los grupos se prestan recursos. Cada reserva y cada pago necesitan una votación.
sharing-terms-booking = Los grupos se prestan recursos. Un miembro puede reservar hasta { $limit } sin votación, y pagar sí la necesita. Un grupo que ya comparte conserva sus límites.
sharing-terms-paying = Los grupos se prestan recursos. Sin votación, un miembro puede reservar hasta { $limit }, y cada tesorería puede pagar a los socios hasta { $limit } cada 30 días. Un grupo conserva los límites que ya tenga.
sharing-terms-other-site = Los grupos no compartirán recursos, porque eso solo funciona dentro de un mismo sitio.
sharing-terms-remote-newcomer = El nuevo socio no compartirá recursos, porque eso solo funciona dentro de un mismo sitio.
sharing-left-out = Este grupo no puede decidir aquí todas las condiciones para compartir. Solo se aplican las que figuran entre los efectos de esta propuesta.
problem-plan-cannot-share = Estas condiciones no pueden incluir compartir recursos. Tu grupo necesita llevar cuentas, y el sitio debe permitirlo.
page-payment-limit = Límite para pagar costes compartidos
submit-payment-limit = Someter a votación
field-paying-limit = Máximo que la tesorería puede pagar a los socios cada 30 días sin votación
hint-paying-limit = Mientras nadie ocupe la tesorería, puede pagar cualquier miembro con voto. Déjalo vacío para votar cada pago.
payment-limit-none = Cada pago por un recurso compartido necesita una votación.
payment-limit-now = La tesorería puede pagar a los socios hasta { $amount } cada { $time } sin votación. Quedan { $left }.
payment-limit-title = Pagar costes compartidos de hasta { $amount } cada 30 días sin votación
payment-limit-end-title = Votar cada coste compartido
do-set-payment-limit = permitir que la tesorería, o cualquier miembro con voto mientras esté vacante, pague a los socios del grupo hasta { $amount } cada { $time } sin votación
do-end-payment-limit = anular el límite para pagar costes compartidos, de modo que cada uno necesite una votación
problem-no-payment-limit = Este grupo vota cada pago. Un límite requiere cuentas propias, no tener grupo de supervisión y la versión actual de Folkmoot.
problem-not-within-limit = No puedes aprobar este pago. Puede que ya se haya pagado o que necesite una votación.
submit-pay-within-limit = Aprobar el pago
share-todo-approve = Aprueba el pago, que no necesita votación
share-within-limit = La tesorería puede aprobarlo sin votación
books-shared-cost = Coste compartido, dentro del límite
update-shared-cost = Se aprobó un pago de { $amount } a { $group } dentro del límite para costes compartidos
